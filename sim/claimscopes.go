package sim

// Under hard quotas the free GPUs cover the backlog of every queue, while an event changes the reasons of one. A run
// therefore keeps the sum of the groups whose reason is steady, and claims that sum without asking about them:
//
//  1. After a joint claim, the controller may name a scope, such as a cohort, in which something must change before the
//     reason of the class can. The group then leaves the list of its run, and its milli-GPU join the run's sums.
//  2. The group returns to the list when the controller reports a change in that scope, when it gains or loses a member,
//     or when the reasons of a member are read. The next claim then asks about it as about any other.
//
// The accounts and the reasons of all jobs are those of asking about every group in every instant.

// reasonScoper is a ReasonClassifier that can tell when the reason of a class may change.
type reasonScoper interface {
	// ReasonScope is called after ClassReason has given a reason for all jobs of a class. If it returns true,
	// ClassReason would repeat that answer until ChangedScopes names the scope, a small index. A class has one scope.
	ReasonScope(class int32, why Reason) (scope int32, ok bool)
	// ChangedScopes returns the scopes that have changed since ReasonScope last returned them. It is shown the signals
	// that the controller has yet to get, because it is busy.
	ChangedScopes(undelivered []Signal) []int32
}

// steadyClaims sums the steady groups of a run.
type steadyClaims struct {
	groups int
	want   [len(accountOf)]int64 // milli-GPU, by reason
}

// claimSteady claims GPUs of a model for the steady groups of a run.
func (e *Engine) claimSteady(r *claimRun, model int) {
	if r.steady.groups == 0 {
		return
	}
	for why, want := range &r.steady.want {
		if want > 0 {
			e.claimFor(nil, 1<<model, want, accountOf[why])
		}
	}
}

// makeSteady adds a group that has just claimed jointly to the sums of its run, and reports whether its reason allows that.
func (l *waitList) makeSteady(r *claimRun, g *claimGroup) bool {
	if l.scoper == nil || g.class < 0 {
		return false
	}
	scope, ok := l.scoper.ReasonScope(g.class, g.waited)
	if !ok {
		return false
	}

	g.steadyIn = r
	r.steady.groups++
	r.steady.want[g.waited] += g.want

	for len(l.byScope) <= int(scope) {
		l.byScope = append(l.byScope, nil)
	}
	if !g.inScope {
		g.inScope = true
		l.byScope[scope] = append(l.byScope[scope], g)
	}
	return true
}

// askAgain returns a steady group to the list of its run. It must be called before the members change.
func (g *claimGroup) askAgain() {
	r := g.steadyIn
	if r == nil {
		return
	}
	g.steadyIn = nil
	r.steady.groups--
	r.steady.want[g.waited] -= g.want
	r.groups = append(r.groups, g)
}

// askChangedScopesAgain ends the steady claims of the scopes that have changed.
func (l *waitList) askChangedScopesAgain() {
	if len(l.byScope) == 0 {
		return
	}
	for _, scope := range l.scoper.ChangedScopes(l.driver.signals) {
		for _, g := range l.byScope[scope] {
			g.inScope = false
			g.askAgain()
		}
		l.byScope[scope] = l.byScope[scope][:0]
	}
}
