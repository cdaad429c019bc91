package verify

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
)

// scenarios converts each model-derived case to one scenario file per policy. A case that cannot be
// expressed is skipped with the reason.
var scenarios = Suite{
	Name: "scenarios",
	Doc:  "model-derived scenarios with exact numbers, from public reports and documented semantics",
	Run:  runScenarios,
}

// scenarioCase is one line of the file. Raw parts differ from case to case and are read
// by the converter.
type scenarioCase struct {
	ID      string           `json:"id"`
	Policy  []string         `json:"policy"`
	Cluster map[string]any   `json:"cluster"`
	Queues  map[string]any   `json:"queues"`
	Jobs    []map[string]any `json:"jobs"`
	Config  map[string]any   `json:"config"`
	Expect  map[string]any   `json:"expect"`
}

// unsupportedError names a feature of a case that gangplan does not model.
type unsupportedError string

func (e unsupportedError) Error() string { return string(e) }

func cannot(format string, args ...any) error { return unsupportedError(fmt.Sprintf(format, args...)) }

func runScenarios(o Options) ([]Outcome, error) {
	var out []Outcome
	err := eachCase(o.Cases, testdata.Scenarios, &out, decoding(func(c *scenarioCase) error {
		if c.ID == "" || len(c.Policy) == 0 {
			return fmt.Errorf("expected an id and a list of policies")
		}
		for _, v := range c.variants() {
			for _, policy := range c.Policy {
				out = append(out, v.outcome(policy))
			}
		}
		for _, v := range c.separateRuns() {
			out = append(out, v.outcome(v.Policy[0]))
		}
		return nil
	}))
	return out, err
}

// outcome runs a case under one policy and compares the results with the expectations.
func (c *scenarioCase) outcome(policy string) Outcome {
	o := Outcome{ID: c.ID}
	if len(c.Policy) > 1 {
		o.ID += "/" + policy
	}
	got, err := c.answer(policy)
	if err != nil {
		return o.unanswered(err)
	}
	if c.toleratesErrors() {
		return c.compareWithin(o, got)
	}
	o.Verdict = Equal
	var different []string
	want := map[string]any{}
	for key, value := range c.expectOf(policy) {
		if !reflect.DeepEqual(got[key], value) {
			want[key] = value
			different = append(different, key)
		}
	}
	if len(different) > 0 {
		slices.Sort(different)
		maps.DeleteFunc(got, func(key string, _ any) bool { return !slices.Contains(different, key) })
		o.Verdict, o.Reason, o.Want, o.Got = Outside, "differs in "+strings.Join(different, ", "), want, got
	}
	return o
}

// unanswered marks a case Skipped for an unsupportedError and Outside for any other error.
func (o Outcome) unanswered(err error) Outcome {
	o.Verdict, o.Reason = Outside, err.Error()
	if _, ok := errors.AsType[unsupportedError](err); ok {
		o.Verdict = Skipped
	}
	return o
}

// expectOf returns the expectations of a policy: its own block, by its name or by that of
// its variant, or all when the scenario has one policy.
func (c *scenarioCase) expectOf(policy string) map[string]any {
	if own := c.ownBlock(policy); own != nil {
		return own
	}
	return c.Expect
}

func (c *scenarioCase) ownBlock(policy string) map[string]any {
	_, variant, _ := strings.Cut(policy, "/")
	for _, name := range []string{policy, variant} {
		if own, ok := c.Expect[name].(map[string]any); ok {
			return own
		}
	}
	return nil
}

// answer converts, runs and measures everything the policy's expectations name.
func (c *scenarioCase) answer(policy string) (map[string]any, error) {
	if c.isIngest() {
		return c.answerIngest(policy)
	}
	if c.isNetwork() {
		return c.answerNetwork(policy)
	}
	if c.sizes() != nil {
		return c.answerSizing(policy)
	}
	expect := c.expectOf(policy)
	if len(c.Policy) > 1 && c.ownBlock(policy) == nil {
		return nil, cannot("no expectation names this policy")
	}
	r, err := c.run(policy)
	if err != nil {
		return nil, err
	}
	if c.toleratesErrors() {
		return r.steadyState(expect)
	}
	got := map[string]any{}
	for key, want := range expect {
		value, err := r.measure(key, want)
		if err != nil {
			return nil, err
		}
		got[key] = value
	}
	return got, nil
}

// caseRun is a completed run on which expectations are measured.
type caseRun struct {
	source      *scenarioCase
	scenario    *scenario.Scenario
	result      *sim.Result
	transitions sim.Transitions
	index       map[string]int32                   // job id -> position in the trace
	until       func(t int64) (*sim.Result, error) // the same run, cut off
}

func (c *scenarioCase) run(policy string) (*caseRun, error) {
	file, err := c.convert(policy)
	if err != nil {
		return nil, err
	}
	return c.runFile(file)
}

// runFile runs the only policy of a scenario file.
func (c *scenarioCase) runFile(f *file.File) (*caseRun, error) {
	s, err := scenario.Resolve(f, "")
	if err != nil {
		return nil, fmt.Errorf("not a valid scenario: %w", err)
	}
	choice := s.Policies[0]
	r := &caseRun{source: c, scenario: s, index: map[string]int32{}}
	r.until = func(t int64) (*sim.Result, error) {
		config := *s.Config
		config.Until = t
		return runToEnd(&config, choice.Declaration.New(choice.Params), nil)
	}
	r.result, err = runToEnd(s.Config, choice.Declaration.New(choice.Params), &r.transitions)
	if err != nil {
		return nil, err
	}
	for j := range s.Config.NumJobs() {
		r.index[s.Config.Job(j).ID] = int32(j)
	}
	return r, nil
}
