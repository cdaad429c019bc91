package verify

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/testdata"
)

var scenarios = Suite{
	Name: "scenarios",
	Doc:  "model-derived scenarios with exact numbers, from public reports and documented semantics",
	Run:  runScenarios,
}

// caseFile leaves its cases undecoded, so that an unreadable one fails alone.
type caseFile struct {
	APIVersion string       `yaml:"apiVersion,required"`
	Kind       string       `yaml:"kind,required"`
	Cases      []file.Value `yaml:"cases,required"`
}

// scenarioCase is an ordinary scenario, with what its runs must show and why.
type scenarioCase struct {
	ID         string     `yaml:"id,required"`
	Title      string     `yaml:"title"`
	Source     []string   `yaml:"source"`
	Reasoning  string     `yaml:"reasoning"`
	Confidence string     `yaml:"confidence"`
	Notes      []string   `yaml:"notes"`
	Scenario   file.Value `yaml:"scenario"`
	Runs       []variant  `yaml:"runs,required"`

	dir string // of the files that the scenario names
}

// variant is one run of a case. Those with the same name give one Outcome.
type variant struct {
	Name string                `yaml:"name"`
	Set  map[string]file.Value `yaml:"set"` // changes of the scenario, as by --set

	Expect      *expectation `yaml:"expect"`
	Sizing      *sizing      `yaml:"sizing"`
	SteadyState *steadyState `yaml:"steadyState"`
	Log         *logReading  `yaml:"log"`
}

func runScenarios(o Options) ([]Outcome, error) {
	doc, cases, err := loadCases(o.Cases)
	if err != nil {
		return nil, err
	}
	var out []Outcome
	var unreadable []error
	for _, raw := range cases {
		c, err := decodeCase(doc, raw)
		if err != nil {
			unreadable = append(unreadable, err)
			where := fmt.Sprintf("%s:%d", raw.Origin, raw.Node.Line)
			out = append(out, Outcome{ID: cmp.Or(c.ID, where)}.unanswered(err))
			continue
		}
		for _, runs := range lists.GroupBy(c.Runs, func(v variant) string { return v.Name }) {
			out = append(out, c.outcome(runs))
		}
	}
	if len(unreadable) == len(cases) {
		return nil, cmp.Or(errors.Join(unreadable...), fmt.Errorf("%s: no cases", o.Cases))
	}
	return out, nil
}

// loadCases reads a file of cases, or the shipped ones if path is empty.
func loadCases(path string) (doc *file.Document, cases []file.Value, err error) {
	const kind, expected = "Cases", "a YAML file with apiVersion, kind and cases"
	var f caseFile
	if path == "" {
		doc, err = file.ParseDocument("shipped cases", testdata.Scenarios, kind, expected, &f)
	} else {
		doc, err = file.LoadDocument(path, kind, expected, &f)
	}
	return doc, f.Cases, err
}

func decodeCase(doc *file.Document, raw file.Value) (*scenarioCase, error) {
	c := &scenarioCase{dir: filepath.Dir(raw.Origin)}
	d := doc.Decoder()
	d.Decode(raw.Node, reflect.ValueOf(c).Elem())
	if d.Errs.Len() == 0 && len(c.Runs) == 0 {
		d.Fail(raw.Node, "expected at least one entry under runs")
	}
	return c, d.Errs.Err(raw.Origin)
}

// outcome judges the runs of one name, and stops at the first that differs.
func (c *scenarioCase) outcome(runs []variant) Outcome {
	o := Outcome{ID: strings.TrimSuffix(c.ID+"/"+runs[0].Name, "/"), Verdict: Equal}
	for _, v := range runs {
		m := &comparison{want: map[string]any{}, got: map[string]any{}}
		var err error
		crash := catchPanic(func() { err = c.compare(m, v) })
		if err := cmp.Or(crash, err); err != nil {
			return o.unanswered(err)
		}
		switch {
		case len(m.want) > 0:
			o.Verdict, o.Want, o.Got = Outside, m.want, m.got
			o.Reason = "differs in " + strings.Join(slices.Sorted(maps.Keys(m.want)), ", ")
			return o
		case m.compared == 0:
			return o.unanswered(errors.New("a run expects nothing"))
		case v.SteadyState != nil:
			o.Verdict, o.Error = Within, m.largestError
			o.Reason = fmt.Sprintf("within %d standard errors", v.SteadyState.StandardErrors)
		}
	}
	return o
}

// compare makes one run.
func (c *scenarioCase) compare(m *comparison, v variant) error {
	kinds := lists.Filter([]bool{v.Expect != nil, v.Sizing != nil, v.SteadyState != nil, v.Log != nil}, func(given bool) bool { return given })
	if len(kinds) != 1 {
		return errors.New("a run takes exactly one of expect, sizing, steadyState and log")
	}
	if v.Log != nil {
		return v.Log.compare(m)
	}
	f, err := c.fileWith(v.Set)
	if err != nil {
		return fmt.Errorf("not a valid scenario: %w", err)
	}
	switch {
	case v.Sizing != nil:
		return v.Sizing.compare(m, f, c.dir)
	case v.SteadyState != nil:
		return v.SteadyState.compare(m, f, c.dir)
	}
	return v.Expect.compare(m, f, c.dir)
}

func (c *scenarioCase) fileWith(set map[string]file.Value) (*file.File, error) {
	if c.Scenario.Node == nil {
		return nil, errors.New("the case has none")
	}
	f, err := file.ParseInline(c.Scenario.Origin, decode.Resolve(c.Scenario.Node))
	if err != nil {
		return nil, err
	}
	var overrides []file.Override
	for _, path := range slices.Sorted(maps.Keys(set)) {
		value := set[path]
		overrides = append(overrides, file.Override{Path: file.Value{Origin: value.Origin, Node: file.WithText(value.Node, path)}, Value: value})
	}
	return f.With(overrides...)
}

// resolveCase resolves the scenario of a run.
func resolveCase(f *file.File, dir string) (*scenario.Scenario, error) {
	s, err := scenario.Resolve(f, dir)
	if err != nil {
		return nil, fmt.Errorf("not a valid scenario: %w", err)
	}
	if len(s.Policies) != 1 {
		return nil, fmt.Errorf("the scenario has %d policies: expected one", len(s.Policies))
	}
	return s, nil
}

// comparison collects the values of a run that differ, by name.
type comparison struct {
	want, got    map[string]any
	compared     int
	largestError float64 // relative, of the estimates of a steady state
}

func (m *comparison) record(name string, agrees bool, want, got any) {
	m.compared++
	if !agrees {
		m.want[name], m.got[name] = want, got
	}
}

// expectValue compares a value, if the case states it.
func expectValue[T comparable](m *comparison, name string, want *T, got T) {
	if want != nil {
		m.record(name, *want == got, *want, got)
	}
}

// expectList compares a whole list, if the case states it.
func expectList[T comparable](m *comparison, name string, want *[]T, got []T) {
	if want != nil {
		m.record(name, slices.Equal(*want, got), *want, got)
	}
}

// expectEntries compares the entries that the case states. One that got lacks is misspelt, and differs even from 0.
func expectEntries[T comparable](m *comparison, name string, want, got map[string]T) {
	for key, value := range want {
		if found, ok := got[key]; ok {
			expectValue(m, name+"."+key, &value, found)
		} else {
			m.record(name+"."+key, false, value, "no such name")
		}
	}
}
