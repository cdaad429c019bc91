package policies

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/sim"
)

// Declaration describes a policy. It needs either Build or Configure. They are called for every
// run, possibly concurrently, and also to find out what the policy ignores, so runs must not share mutable state.
type Declaration struct {
	Name   string // lower-case letters, digits and hyphens
	Doc    string // one sentence
	Params []Param

	// Build constructs a policy with controllers of its own. To replace only one, pass s to the
	// Configure of Base, and start from Options.Policy.
	Build func(s Settings) sim.Policy
	// Configure edits the options of the built-in controllers: those of Base, or zero without one.
	Configure func(s Settings, o *Options)
	// Base names a registered policy, such as "gang", which must use Configure. Its parameters and
	// options are inherited, and so are Unmapped, Assumes and Pack unless they are set. Pack is not
	// inherited by a policy that scores nodes itself.
	Base string

	// Unmapped, if set, names the settings of a scenario that the policy ignores, such as
	// "StrictFIFO". Assumes returns a sentence for each value that it has to assume. The former are
	// shown above the results, the latter among the warnings. Unmapped defaults to what the built-in
	// controllers ignore. An Admitter that replaces Kueue's is taken to ignore its rules for queues and
	// topology, and the quotas if a run admits a job without quota. The jobs are in cfg.Source: read
	// them with cfg.Templates or cfg.Job.
	Unmapped, Assumes func(s Settings, cfg *sim.Config) []string

	// SlurmRules says that the policy obeys the scenario's field slurm. For any other policy, results
	// name the rules that it ignores.
	SlurmRules bool

	// Pack, if set, returns the parameters to change so that the policy packs pods onto few nodes,
	// and none if it does so already. Results then say whether it packs, and --packing applies to it.
	Pack func(s Settings) map[string]string

	declared     *Declaration // as it was before resolve merged its Base in; nil until then
	inheritsPack bool         // from a built-in policy, so it holds only while the parameter profile has an effect
}

// TypedNotes returns the results of Unmapped and Assumes as notes about the policy with a label.
func (d *Declaration) TypedNotes(label string, given map[string]string, cfg *sim.Config) (notes notice.List) {
	names := d.unmapped(given, cfg)
	var ignored []notice.Setting
	for _, name := range names {
		ignored = append(ignored, notice.Setting{Name: name})
	}
	if !d.SlurmRules {
		ignored = append(ignored, unmapped.SlurmRules(cfg, names)...)
	}
	if len(ignored) > 0 {
		notes = append(notes, notice.Ignores([]string{label}, ignored))
	}
	var assumed []string
	if d.Assumes != nil {
		assumed = d.Assumes(Settings{d, given}, cfg)
	}
	if d.Configure != nil {
		if p, ok := d.parts(given); ok {
			assumed = slices.Concat(assumed, p.groups().PodByPodNotes(cfg))
			notes = append(notes, p.groups().NeedlessVictimNotes(cfg)...)
		}
	}
	for _, sentence := range assumed {
		note := notice.Warning(notice.PolicyAssumes, "under %s, %s", label, sentence)
		note.Policies = []string{label}
		if strings.HasPrefix(sentence, notice.AssumesTimeLimit) {
			note = note.WithRemedy(". ", "To try exact limits, give --set 'policies[%s].estimates=actual'", label)
			note.Code = notice.DefaultTimeLimit
		}
		notes = append(notes, note)
	}
	return notes
}

// unmapped calls Unmapped. Without it, the parts of the policy say what they ignore.
func (d *Declaration) unmapped(given map[string]string, cfg *sim.Config) []string {
	if d.Unmapped != nil {
		return d.Unmapped(Settings{d, given}, cfg)
	}
	p, ok := d.parts(given)
	if !ok {
		return nil
	}
	names := p.unmapped(cfg)
	if given["ties"] == "random" && !d.drawsTies(p) {
		names = append(names, "random ties")
	}
	return names
}

// drawsTies takes a user's Binder to obey the parameter ties only if its policy declares that itself.
func (d *Declaration) drawsTies(p parts) bool {
	if p.scheduler != nil {
		return p.scheduler.RandomTies
	}
	return d.Base == "" && slices.ContainsFunc(d.Params, func(p Param) bool { return p.Name == "ties" })
}

// New builds the policy for one run. It may panic if Register or Check would return an error, and it
// panics if Build leaves out a controller.
func (d *Declaration) New(given map[string]string) (p sim.Policy) {
	d = must(d.resolve())
	if d.Build != nil {
		p = d.Build(Settings{d, given})
		if p.Admitter == nil || p.Binder == nil {
			build := extension.Call{Name: "Build", Code: d.Build, Job: -1}
			panic(&extension.BadResult{Call: build, What: "Build returned a policy without an Admitter or a Binder"})
		}
	} else {
		p = must(d.assemble(given))
	}
	p.Name = d.Name
	return p
}

func (d *Declaration) assemble(given map[string]string) (sim.Policy, error) {
	var o Options
	d.Configure(Settings{d, given}, &o)
	return o.Policy()
}

// resolve returns a copy of the declaration with its base merged in.
func (d Declaration) resolve() (*Declaration, error) {
	if (d.Build == nil) == (d.Configure == nil) {
		return nil, errors.New("set exactly one of Build and Configure")
	}
	if d.Base == "" || d.declared != nil {
		return &d, nil
	}
	base, ok := Lookup(d.Base)
	if !ok {
		return nil, fmt.Errorf("unknown base %q: expected one of %s", d.Base, strings.Join(Names(), ", "))
	}
	if base.Configure == nil {
		return nil, fmt.Errorf("base %q has controllers of its own: expected one that uses Configure, such as gang", d.Base)
	}
	d.inherit(base)
	return &d, nil
}

func (d *Declaration) inherit(base *Declaration) {
	d.declared = new(*d)
	d.Params = slices.Concat(base.Params, d.Params)
	d.SlurmRules = d.SlurmRules || base.SlurmRules
	if d.Unmapped == nil {
		d.Unmapped = base.Unmapped
	}
	if d.Assumes == nil {
		d.Assumes = base.Assumes
	}
	if d.Pack == nil {
		d.Pack = base.Pack
		d.inheritsPack = base.inheritsPack || slices.Contains(Builtin(), base)
	}

	configure := d.Configure
	if configure == nil {
		return
	}
	d.Configure = func(s Settings, o *Options) {
		base.Configure(s, o)
		configure(s, o)
	}
}

// Param declares a parameter. One named version defaults to the scenario's Kueue version, if any.
type Param struct {
	Name, Doc string
	Values    []string // allowed values; empty for free text or a level
	Level     bool     // the value names a topology level
	Default   string
	Syntax    string // describes free text, for help
	Only      string // the only value of the parameter profile under which it applies

	Validate func(value string) error // optional; also applied to Default

	// Packing marks the lists and mappings of the shipped policies, which a scenario may write as
	// YAML. Their value is still text. Other policies leave it zero.
	Packing clauses.Packing
}

func (p *Param) check(value string) error {
	if p.Validate != nil {
		if err := p.Validate(value); err != nil {
			return fmt.Errorf("%s: %w", p.Name, err)
		}
	}
	if len(p.Values) > 0 && !slices.Contains(p.Values, value) {
		return fmt.Errorf("%s is %q, expected one of %s", p.Name, value, strings.Join(p.Values, ", "))
	}
	return nil
}

func validator[T any](parse func(string) (T, error)) func(string) error {
	return func(value string) error { _, err := parse(value); return err }
}

func must[T any](v T, err error) T {
	if err != nil {
		panic("policies: " + err.Error())
	}
	return v
}

// Check returns an error if a parameter is unknown or its value is invalid.
func (d *Declaration) Check(name, value string) error {
	for _, p := range d.Params {
		if p.Name == name {
			return p.check(value)
		}
	}
	return fmt.Errorf("policy %s has no parameter %q", d.Name, name)
}

// Ignored returns a given parameter that the chosen profile ignores, and the profile that uses it.
func (d *Declaration) Ignored(given map[string]string) (name, profile string) {
	for _, p := range d.Params {
		if _, ok := given[p.Name]; ok && p.Only != "" && p.Only != (Settings{d, given}).Get("profile") {
			return p.Name, p.Only
		}
	}
	return "", ""
}

// Complete returns all parameters, with defaults for those not given. Lists and mappings have
// their canonical spelling, so that equal settings compare equal.
func (d *Declaration) Complete(given map[string]string) map[string]string {
	all := make(map[string]string, len(d.Params))
	for _, p := range d.Params {
		all[p.Name] = p.Packing.Form.Canonical(Settings{d, given}.Get(p.Name))
	}
	return all
}

// Settings holds the parameter values of one policy.
type Settings struct {
	d     *Declaration
	given map[string]string
}

// Get returns a parameter's value or default. It panics if the parameter is not declared.
func (s Settings) Get(name string) string {
	if v, ok := s.given[name]; ok {
		return v
	}
	for _, p := range s.d.Params {
		if p.Name == name {
			return p.Default
		}
	}
	panic("policies: " + s.d.Name + " declares no parameter " + name)
}
