package advise

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/kueuescript"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/policies"
)

// A setup is the scenario with one policy, after some changes.
type setup struct {
	*scenario.Scenario
	file      *file.File
	overrides []file.Override // from the user's file
	key       string          // the overrides as text; equal keys mean equal setups

	// hadResourceQuotas says that today's setup has them. A real cluster keeps them until somebody lifts them.
	hadResourceQuotas bool
	// quotaGap is that of today's setup, so that the same quotas are raised whatever else changes. It may be nil; see helpfulGap.
	quotaGap *quotagap.Gap
}

func (s *setup) policy() *scenario.PolicyChoice { return &s.Policies[0] }

// param returns a parameter of the policy, or its default.
func (s *setup) param(name string) string {
	return s.policy().Declaration.Complete(s.policy().Params)[name]
}

// An edit is a candidate as it applies to one setup.
type edit struct {
	text        string // an imperative sentence
	action      string // as in Advice
	caveat      string // what the simulation cannot show about it; may be empty
	sets        []setting
	risks       []Risk
	undoRisks   []string // sentences
	changesJobs bool     // as well as a configuration

	lines, undoLines []lines

	// patch adds a change of Kueue to the script of a cluster that an import has seen. Only installing
	// Kueue, a setting of jobs that no import is advised, and quotas whose place the import lacks, have none.
	patch         func(p *kueuescript.Plan, seen *file.Seen)
	installsKueue bool
	// expectsNoPreemption says that the edit evicts no job only as long as no queue preempts.
	expectsNoPreemption bool

	// These make the change in a Kustomize component, which also has those of patch.
	configures    string // the configuration that the edit changes, if any
	rewrites      []rewrite
	objectPatches []kustomize.Patch

	turnsOn bool // a setting that is off today

	// refusal, if not empty, says which precondition fails. The edit is then no candidate.
	refusal refusal
}

// A refusal completes the sentence "The search left out the change, because ...".
type refusal string

func (r refusal) Error() string { return string(r) }

// refuse returns the edit of a candidate whose precondition fails.
func refuse(format string, args ...any) *edit {
	return &edit{refusal: refusal(fmt.Sprintf(format, args...))}
}

// cannotMove refuses a change that needs another built-in policy at the root of a user's.
func (s *setup) cannotMove(root string) *edit {
	return refuse("the code of policy %s cannot run on %s", s.policy().Name, root)
}

// risk adds a sentence that the answer names, and that an administrator must accept.
func (e *edit) risk(kind RiskKind, sentence string) {
	e.risks = append(e.risks, Risk{kind, sentence})
}

func (e *edit) isIrreversible() bool {
	return slices.ContainsFunc(e.risks, func(r Risk) bool { return r.Kind == Irreversible })
}

// A setting is an override of the scenario, whose value is YAML.
type setting struct{ path, value string }

// lines are a part of a file that tells an administrator what to do.
type lines struct{ file, text string }

func (e *edit) set(value, path string, args ...any) {
	e.sets = append(e.sets, setting{fmt.Sprintf(path, args...), value})
}

func (e *edit) setParam(name, value string) { e.set(strconv.Quote(value), "policies[0].%s", name) }

// setParams changes the parameters of the policy to others.
func (e *edit) setParams(from, to map[string]string) {
	for _, name := range slices.Sorted(maps.Keys(from)) {
		if _, stays := to[name]; !stays {
			e.set("null", "policies[0].%s", name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(to)) {
		if from[name] != to[name] {
			e.setParam(name, to[name])
		}
	}
}

func (e *edit) write(file, format string, args ...any) {
	e.lines = append(e.lines, lines{file, fmt.Sprintf(format, args...) + "\n"})
}

func (e *edit) concerns(file string) bool {
	return slices.ContainsFunc(e.lines, func(l lines) bool { return l.file == file })
}

// writeUndo adds lines that take back those of write. A file lists them last, and the last edit's first.
func (e *edit) writeUndo(file, format string, args ...any) {
	e.undoLines = append(e.undoLines, lines{file, fmt.Sprintf(format, args...) + "\n"})
}

// A resolver applies overrides to the user's file, and returns the scenario and the changed file.
type resolver func([]file.Override) (*scenario.Scenario, *file.File, error)

// add returns the overrides and the key of the setup after some settings.
func (s *setup) add(sets []setting) (overrides []file.Override, key string, err error) {
	overrides = slices.Clone(s.overrides)
	var added strings.Builder
	for _, set := range sets {
		fmt.Fprintf(&added, "%q=%q ", set.path, set.value)
		o, err := file.Set("advise", set.path, set.value)
		if err != nil {
			return nil, "", err
		}
		overrides = append(overrides, o)
	}
	return overrides, s.key + added.String(), nil
}

// with returns the setup after some settings.
func (s *setup) with(resolve resolver, sets []setting) (*setup, error) {
	overrides, key, err := s.add(sets)
	if err != nil {
		return nil, err
	}
	resolved, f, err := resolve(overrides)
	hasResourceQuotas := s.Scenario != nil && s.HasResourceQuotas(s.policy()) // the first setup is made from an empty one
	return &setup{resolved, f, overrides, key, s.hadResourceQuotas || hasResourceQuotas, s.quotaGap}, err
}

// onlyPolicy leaves a scenario nothing but a policy, which is then policies[0] and today's.
func onlyPolicy(c *scenario.PolicyChoice) []setting {
	fields := []string{"name: " + c.Name}
	for _, name := range slices.Sorted(maps.Keys(c.Params)) {
		// A stored run lists all its defaults, also those that a scenario may not state.
		isUnstatable := func(p policies.Param) bool {
			return p.Name == name && p.Default == c.Params[name] && (p.Default == "" || p.Only != "")
		}
		if !slices.ContainsFunc(c.Declaration.Params, isUnstatable) {
			fields = append(fields, name+": "+strconv.Quote(c.Params[name]))
		}
	}
	return []setting{{"policies", "[{" + strings.Join(fields, ", ") + "}]"}, {"today", "null"}}
}

// A step is a candidate, with those that it needs, applied to a setup.
type step struct {
	name     string
	includes []string // the needed candidates that were not in place
	edits    []*edit  // the candidate's own is the last
	to       *setup
}

// errForbidden says that a step needs a candidate that the user has forbidden.
var errForbidden = errors.New("forbidden")

// apply returns nil if a candidate does not apply to a setup. The error is errForbidden, a refusal, or
// that of the changed scenario.
func (q *Question) apply(name string, from *setup) (*step, error) {
	c := lookUp(name, from.policy().Root())
	if c == nil {
		return nil, nil
	}
	st := &step{name: name, to: from}
	for _, part := range append(slices.Clone(c.needs), name) {
		e := lookUp(part, st.to.policy().Root()).edit(st.to)
		switch {
		case e == nil && part == name:
			return nil, nil
		case e == nil:
			continue
		case part == "borrowing" && from.Assumptions.Has(notice.GuessedQuotas):
			return nil, nil // it would only lift a guess, so the answer asks whether the site has these limits
		case e.refusal != "" && part != name: // the answer gives the reason for the needed candidate itself
			return nil, nil
		case e.refusal != "" && slices.Contains(q.Forbid, name):
			return nil, errForbidden
		case e.refusal != "":
			return nil, e.refusal
		case e.action == turnOnFairShare && q.hasFairShare && !slices.Contains(q.Forbid, name):
			return nil, fairShareSeemsOn
		case part != name:
			st.includes = append(st.includes, part)
		}
		var err error
		st.to, err = st.to.with(q.resolve, e.sets)
		if err != nil {
			return nil, err
		}
		st.edits = append(st.edits, e)
	}
	if slices.ContainsFunc(q.Forbid, func(f string) bool { return f == name || slices.Contains(st.includes, f) }) {
		return nil, errForbidden
	}
	if err := refuseHalt(from, st.to); err != nil {
		return nil, err
	}
	return st, nil
}
