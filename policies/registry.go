package policies

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/policies/kueue"
)

var (
	registry = Builtin()

	policyName = regexp.MustCompile(`^[a-z][a-z0-9]*(-[a-z0-9]+)*$`)
	paramName  = regexp.MustCompile(`^[a-zA-Z][\w-]*$`)
)

// Builtin returns the three policies that a scenario runs if it lists none.
func Builtin() []*Declaration { return []*Declaration{&perPod, &gang, &gangTopology} }

// Register makes a policy available by name. Call it before loading a scenario or building the
// command tree: it is not safe for concurrent use. It returns an error if the name is taken or the
// declaration is invalid.
func Register(d Declaration) error {
	resolved, err := d.resolve()
	if err == nil {
		err = resolved.validate()
	}
	if err != nil {
		return fmt.Errorf("register policy %q: %w", d.Name, err)
	}
	if slices.ContainsFunc(registry, func(o *Declaration) bool { return o.Name == d.Name }) {
		return fmt.Errorf("register policy %q: the name is already registered", d.Name)
	}
	registry = append(registry, resolved)
	return nil
}

func (d *Declaration) validate() error {
	if !policyName.MatchString(d.Name) {
		return errors.New("expected a name of lower-case letters, digits and hyphens, such as my-policy")
	}
	if d.Name == "all" {
		return errors.New("the name stands for every policy: choose another")
	}
	_, hasProfile := d.Complete(nil)["profile"]
	taken := map[string]bool{"name": true, "as": true} // keys of a scenario's policy entry
	for _, p := range d.Params {
		switch err := p.check(p.Default); {
		case !paramName.MatchString(p.Name):
			return fmt.Errorf("parameter %q: expected a letter, then letters, digits, - or _", p.Name)
		case taken[p.Name]:
			return fmt.Errorf("parameter %q is reserved, inherited or declared twice", p.Name)
		case p.Only != "" && !hasProfile:
			return fmt.Errorf("parameter %q sets Only, which needs a parameter named profile", p.Name)
		case err != nil:
			return fmt.Errorf("invalid default: %w", err)
		}
		taken[p.Name] = true
	}
	if d.Configure == nil {
		return nil
	}
	return d.checkConfigure()
}

// checkConfigure builds the policy with its defaults, and returns a panic of Configure as an error with its line.
func (d *Declaration) checkConfigure() (err error) {
	defer func() {
		panicked := recover()
		if panicked == nil {
			return
		}

		err = fmt.Errorf("panic in Configure: %v", panicked)
		if d.configuresWithTopology() {
			err = errors.New(`the hook Domain and the other fields of o.Kueue.Topology need the base gang-topology: set Base to "gang-topology"`)
		}
		if line := extension.Blame(panicked, extension.Call{}); line != "" {
			err = fmt.Errorf("%s: %w", line, err)
		}
	}()

	_, err = d.assemble(nil)
	return err
}

// configuresWithTopology reports whether the user's own Configure returns once the options of its base have a Topology.
func (d *Declaration) configuresWithTopology() (returns bool) {
	defer func() { returns = recover() == nil }()

	var o Options
	own := d.Configure
	if base, isDerived := Lookup(d.Base); isDerived {
		base.Configure(Settings{d, nil}, &o)
		own = d.declared.Configure
	}
	o.Kueue.Topology = cmp.Or(o.Kueue.Topology, &kueue.TopologyOptions{})
	own(Settings{d, nil}, &o)
	return true
}

// All returns the built-in policies, then the others in order of registration.
func All() []*Declaration {
	return slices.Clone(registry)
}

// Lookup returns the policy with a name. NAME@BASE stands for a derived policy with another built-in policy at
// its root, such as mine@gang-topology. It exists if the policy uses Configure, and is valid on that base.
func Lookup(name string) (*Declaration, bool) {
	for _, d := range All() {
		if d.Name == name {
			return d, true
		}
	}
	own, root, isRebased := strings.Cut(name, "@")
	if !isRebased {
		return nil, false
	}
	return rebased(own, root)
}

func rebased(name, root string) (*Declaration, bool) {
	isBuiltin := func(name string) bool {
		return slices.ContainsFunc(Builtin(), func(d *Declaration) bool { return d.Name == name })
	}
	d, ok := Lookup(name)
	if !ok || d.declared == nil || d.Configure == nil || !isBuiltin(root) {
		return nil, false
	}

	moved := *d.declared
	if isBuiltin(moved.Base) {
		moved.Base = root
	} else {
		moved.Base += "@" + root
	}
	resolved, err := moved.resolve()
	if err != nil || resolved.validate() != nil {
		return nil, false
	}
	resolved.Name = name + "@" + root
	return resolved, true
}

// Names returns the names of All.
func Names() []string {
	return lists.Map(registry, func(d *Declaration) string { return d.Name })
}
