package kubescheduler

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// jobTerms holds compiled pod affinity terms and spread constraints. Equal jobs share one.
type jobTerms struct {
	own  []counterKey // counters of a job's own pods, instantiated per job
	sets []podTerms   // per PodSet
}

// podTerms holds the terms that apply to the pods of one PodSet.
type podTerms struct {
	affinity     []ref // required affinity: the domain must have a matching pod
	selfAffine   bool  // the pods match their own terms, so the first may go anywhere
	antiAffinity []ref // required anti-affinity, in both directions
	skew         []spreadConstraint
	preferred    []weightedTerm     // for InterPodAffinity
	soft         []spreadConstraint // for PodTopologySpread
	reads        []ref              // all counters above, each once
	required     []ref              // those of reads that filter nodes
	counted      []ref              // counters that its bound pods increment
}

// ref is the index of a shared counter, or the complement of the index of a job's own.
type ref int32

func ownRef(i int) ref { return ref(^i) }

type spreadConstraint struct {
	ref
	level      int32
	maxSkew    int32
	self       int32 // 1 if the pods count themselves
	minDomains int32 // minDomains
	scope      int32
	all        bool // nodeAffinityPolicy: Ignore
}

// weightedTerm adds its weight to a domain's score for each counted pod.
type weightedTerm struct {
	ref
	weight int64
}

// counterKey identifies a count of matching pods in each domain of a level.
type counterKey struct {
	matcher int32
	level   int32
	term    int32 // 1 + the term whose owners are counted; 0 counts the selected pods
	scope   int32 // nodes that count, for topology spread
	set     int32 // with selfSet: the PodSet, by its position in the job
	spread  bool  // terminating pods do not count
}

// The matchers of a job's own pods, of no pod, and of a PodSet's own pods.
const (
	self    = -1
	noPods  = -2
	selfSet = -3
)

// ownPodSet stands for the missing selector in a PodSet's term.
var ownPodSet = &workloads.PodSelector{Namespaces: []string{"(own PodSet)"}}

// podsOf returns a job with the labels and terms that the pods of its i-th PodSet have.
func podsOf(j *workloads.Job, i int) *workloads.Job {
	t := j.PodSets[i].Terms
	if t == nil {
		return j
	}
	merge := func(all, own []workloads.PodTerm) []workloads.PodTerm {
		all = slices.Clip(all)
		for _, term := range own {
			term.Of = cmp.Or(term.Of, ownPodSet)
			all = append(all, term)
		}
		return all
	}
	out := *j
	out.Labels, out.Spread = j.LabelsOf(i), slices.Clip(j.Spread)
	out.Affinity, out.AntiAffinity = merge(j.Affinity, t.Affinity), merge(j.AntiAffinity, t.AntiAffinity)
	for _, c := range t.Spread {
		c.Of = cmp.Or(c.Of, ownPodSet)
		out.Spread = append(out.Spread, c)
	}
	return &out
}

// selectsOwn reports whether a term is about pods of its own job only.
func selectsOwn(s *workloads.PodSelector) bool { return s == nil || s == ownPodSet }

// matcher matches the pods that all of its selectors select.
type matcher []workloads.PodSelector

func (m matcher) has(j *workloads.Job) bool {
	return !slices.ContainsFunc(m, func(s workloads.PodSelector) bool { return !s.Selects(j, "") })
}

// ownedTerm is a term that selects other jobs' pods, so its owners must be counted for symmetry.
type ownedTerm struct {
	matcher, level int32
	weight         int64 // 0 for required anti-affinity
}

// scope marks the nodes that a spread constraint includes. nil includes all.
type scope []bool

// termIndex compiles the terms of all jobs once, before a run.
type termIndex struct {
	v         sim.View
	matchers  []matcher
	matcherOf map[string]int32
	terms     []ownedTerm
	termOf    map[ownedTerm]int32
	scopes    []scope
	scopeOf   map[string]int32
	keys      []counterKey
	refOf     map[counterKey]ref
	distinct  []*jobTerms
	indexOf   []int32 // per job: its terms in distinct
	effects   *podsets.TermEffects
}

// newTermIndex returns nil if no job has terms that can have an effect.
func newTermIndex(v sim.View) *termIndex {
	f := &termIndex{v: v, matcherOf: map[string]int32{}, termOf: map[ownedTerm]int32{}, scopes: []scope{nil}, scopeOf: map[string]int32{},
		refOf: map[counterKey]ref{}, effects: podsets.NewTermEffects(v.Cluster(), v.Jobs(), v.Template)}
	collected := map[*workloads.Job]bool{}
	for j := range int32(v.Jobs()) {
		if job := f.template(j); job.HasTerms() && !collected[job] {
			collected[job] = true
			for i := range job.PodSets {
				f.collect(podsOf(job, i))
			}
		}
	}
	if len(collected) == 0 {
		return nil
	}
	f.indexOf = make([]int32, v.Jobs())
	byText, byTemplate := map[string]int32{}, map[*workloads.Job]int32{}
	var firsts []int32 // one job per distinct jobTerms
	for j := range int32(v.Jobs()) {
		job := f.template(j)
		n, ok := byTemplate[job]
		if !ok {
			text := ""
			for i := range job.PodSets {
				text += f.textOf(podsOf(job, i), i) + "\n"
			}
			if n, ok = byText[text]; !ok {
				n, firsts, f.distinct = int32(len(firsts)), append(firsts, j), append(f.distinct, f.compile(j))
			}
			byText[text], byTemplate[job] = n, n
		}
		f.indexOf[j] = n
	}
	for _, j := range firsts {
		f.count(j)
	}
	return f
}

// template returns a job without the terms that have no effect.
func (f *termIndex) template(j int32) *workloads.Job { return f.effects.Prune(f.v.Template(j)) }

// of returns the terms of a job.
func (f *termIndex) of(j int32) *jobTerms { return f.distinct[f.indexOf[j]] }

// textOf returns a key that is equal for PodSets with the same terms.
func (f *termIndex) textOf(j *workloads.Job, set int) string {
	text := j.Namespace
	for _, key := range slices.Sorted(maps.Keys(j.Labels)) {
		text += fmt.Sprintf("|%q=%q", key, j.Labels[key])
	}
	for _, t := range slices.Concat(j.Affinity, j.AntiAffinity) {
		text += fmt.Sprintf("|%q %d %+v", t.Level, t.Weight, t.Of)
	}
	text += fmt.Sprint("|", len(j.Affinity))
	for _, s := range j.Spread {
		of := s.Of
		s.Of = nil
		text += fmt.Sprintf("|%+v %+v", s, of)
	}
	if len(j.Spread) > 0 {
		text += scopeText(&j.PodSets[set], true)
	}
	return text
}

// matcherFor returns the matcher of a job's selector. A nil selector matches the job's own pods.
func (f *termIndex) matcherFor(s *workloads.PodSelector, j *workloads.Job) int32 {
	switch s {
	case nil:
		return self
	case ownPodSet:
		return selfSet
	}
	return f.number(matcher{withNamespace(s, j)})
}

// withNamespace defaults a selector's namespace to the job's.
func withNamespace(s *workloads.PodSelector, j *workloads.Job) workloads.PodSelector {
	if len(s.Namespaces) == 0 {
		return workloads.PodSelector{Namespaces: []string{j.Namespace}, Match: s.Match, None: s.None}
	}
	return *s
}

func (f *termIndex) number(m matcher) int32 {
	text := fmt.Sprintf("%+v", []workloads.PodSelector(m))
	n, ok := f.matcherOf[text]
	if !ok {
		n = int32(len(f.matchers))
		f.matchers, f.matcherOf[text] = append(f.matchers, m), n
	}
	return n
}

// requiredMatcher returns the matcher of the pods that satisfy all required affinity terms.
func (f *termIndex) requiredMatcher(j *workloads.Job) int32 {
	var all matcher
	own := int32(0)
	for _, t := range j.Affinity {
		if t.Weight > 0 {
			continue
		}
		if selectsOwn(t.Of) {
			own = min(own, f.matcherFor(t.Of, j)) // selfSet is the narrower
		} else {
			all = append(all, withNamespace(t.Of, j))
		}
	}
	switch {
	case own < 0 && all.has(j):
		return own
	case own < 0:
		return noPods
	}
	return f.number(all)
}

// collect registers the terms of a job that select other jobs' pods.
func (f *termIndex) collect(j *workloads.Job) {
	for _, t := range j.Affinity {
		f.own(t, j, 1)
	}
	for _, t := range j.AntiAffinity {
		f.own(t, j, -1)
	}
}

// own returns the index of an ownedTerm, or false for a term about the job's own pods.
func (f *termIndex) own(t workloads.PodTerm, j *workloads.Job, sign int64) (n int32, ok bool) {
	if selectsOwn(t.Of) {
		return 0, false
	}
	o := ownedTerm{f.matcherFor(t.Of, j), f.v.Cluster().Level(t.Level), sign * int64(t.Weight)}
	if t.Weight == 0 && sign > 0 {
		o.weight = 1 // hardPodAffinityWeight
	}
	n, ok = f.termOf[o]
	if !ok {
		n = int32(len(f.terms))
		f.terms, f.termOf[o] = append(f.terms, o), n
	}
	return n, true
}

// scopeText returns a key that is equal for PodSets with the same scope.
func scopeText(s *workloads.PodSet, taints bool) string {
	text := ""
	if s.NodeSelector != nil || s.NodeAffinity.Required != nil {
		text = fmt.Sprintf("%+v %+v", s.NodeSelector, s.NodeAffinity.Required)
	}
	if taints {
		text += fmt.Sprintf(" %+v", s.Tolerated())
	}
	return text
}

// scope returns the index of a constraint's scope.
func (f *termIndex) scope(s *workloads.PodSet, c *workloads.SpreadConstraint) int32 {
	set := *s
	if c.AllNodes {
		set.NodeSelector, set.NodeAffinity = nil, topology.NodeAffinity{}
	}
	text := scopeText(&set, c.Taints)
	n, ok := f.scopeOf[text]
	if !ok {
		in := f.inside(&set, c.Taints)
		if in != nil {
			n = int32(len(f.scopes))
			f.scopes = append(f.scopes, in)
		}
		f.scopeOf[text] = n
	}
	return n
}

func (f *termIndex) inside(s *workloads.PodSet, taints bool) scope {
	nodes := f.v.Cluster().Nodes
	in, some := make(scope, len(nodes)), false
	for i := range nodes {
		n := &nodes[i]
		in[i] = topology.MatchAll(s.NodeSelector, n.Labels) && s.NodeAffinity.Allows(n.Labels) &&
			(!taints || topology.Untolerated(n.Taints, s.Tolerated()) == nil)
		some = some || !in[i]
	}
	if !some {
		return nil
	}
	return in
}
