package kueuescript

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
)

const group = "kueue.x-k8s.io"

// resourceOf names the version, so that the fields have the names that the import saw.
func resourceOf(kind Kind, version string) string {
	return resources[kind] + "." + version + "." + group
}

func (o *Object) reference() string { return resourceOf(o.kind, o.version) + "/" + o.name }

// A reading is a part of a JSONPath template, with each text that it may print before and after a step.
type reading struct {
	template string
	from, to []string
}

func (f Field) reading() reading {
	label := f.Path[len(f.Path)-1] + "="
	texts := func(v Value) []string {
		if v == f.Default && v != Absent {
			return []string{label + v.printed(), label}
		}
		return []string{label + v.printed()}
	}
	return reading{label + "{" + jsonPath(f.Path) + "}", texts(f.From), texts(f.To)}
}

// readingOfLimits finds each limit by the names of its flavor and resource. Kueue rewrites all quantities
// of an object in their canonical form, such as 0 for 0Gi, which a dump of manifests does not show.
func readingOfLimits(limits []Limit) reading {
	var templates, before, after []string
	for _, l := range limits {
		templates = append(templates, fmt.Sprintf(`%s{.spec.resourceGroups[*].flavors[?(@.name=="%s")].resources[?(@.name=="%s")].%s}`,
			l.label(), l.FlavorName, l.ResourceName, l.Key))
		before = append(before, l.Quantity)
		after = append(after, l.To)
	}
	return reading{strings.Join(templates, " "), textsOf(limits, before), textsOf(limits, after)}
}

func (l Limit) label() string { return l.FlavorName + "/" + l.ResourceName + ":" + l.Key + "=" }

// textsOf returns what the template of some limits prints for their quantities, as those are given and in their canonical form.
func textsOf(limits []Limit, quantities []string) []string {
	var given, canonical []string
	for i, quantity := range quantities {
		given = append(given, limits[i].label()+quantity)
		canonical = append(canonical, limits[i].label()+Canonical(quantity))
	}
	return slices.Compact([]string{strings.Join(given, " "), strings.Join(canonical, " ")})
}

// states returns the template that reads some fields and limits, and the lines that it may print before
// and after the step.
func states(fields []Field, limits []Limit) (template string, from, to []string) {
	var readings []reading
	for _, f := range fields {
		readings = append(readings, f.reading())
	}
	if len(limits) > 0 {
		readings = append(readings, readingOfLimits(limits))
	}
	template, from, to = readings[0].template, readings[0].from, readings[0].to
	for _, r := range readings[1:] {
		template += " " + r.template
		from = combinations(from, r.from)
		to = combinations(to, r.to)
	}
	return template, from, to
}

func combinations(heads, tails []string) (lines []string) {
	for _, head := range heads {
		for _, tail := range tails {
			lines = append(lines, head+" "+tail)
		}
	}
	return lines
}

// written returns the fields that a patch sets, with the values that it gives them as To.
func written(fields []Field, undo bool) (changed []Field) {
	for _, f := range fields {
		if undo {
			f.From, f.To = f.To, f.From
		}
		if f.From != f.To {
			changed = append(changed, f)
		}
	}
	return changed
}

// createdBy marks the objects that a script has created. The undo deletes no others.
var createdBy = Field{Path: []string{"metadata", "labels", "app.kubernetes.io/created-by"}, To: Text("gangplan")}

// step returns the arguments of the runtime's function change, a line of the script for each.
func (o *Object) step(undo bool) [][]string {
	fields := o.Fields
	if o.New {
		fields = append(slices.Clone(fields), createdBy)
	}
	template, from, to := states(fields, o.Limits)

	var command []string
	switch {
	case o.New && undo:
		command = []string{"kube", "delete", o.reference(), "--wait=false"}
	case o.New:
		command = []string{"create", string(o.manifest(fields))}
	case len(o.Limits) > 0: // a merge patch would replace the whole list of resource groups
		command = []string{"kube", "patch", o.reference(), "--type=json", "--patch", string(o.jsonPatch(undo))}
	default:
		command = []string{"kube", "patch", o.reference(), "--type=merge", "--patch", string(nested(written(fields, undo)))}
	}
	if o.New {
		from = []string{"absent"}
	}
	if undo {
		from, to = to, from
	}
	return [][]string{{"change", o.reference()}, {template}, {strings.Join(from, "\n")}, {strings.Join(to, "\n")}, command}
}

func (o *Object) manifest(fields []Field) Value {
	head := []Field{
		{Path: []string{"apiVersion"}, To: Text(group + "/" + o.version)},
		{Path: []string{"kind"}, To: Text(string(o.kind))},
		{Path: []string{"metadata", "name"}, To: Text(o.name)},
	}
	return nested(append(head, written(fields, false)...))
}

// operation is an entry of a JSON patch.
type operation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value Value  `json:"value,omitempty"`
}

// replace returns the operations that take a field to a value, also if it has that already. The removal of an
// absent field would fail, so it sets the field first.
func replace(path string, from, to Value) []operation {
	if to == Absent {
		return []operation{{"add", path, from}, {Op: "remove", Path: path}}
	}
	return []operation{{"add", path, to}}
}

// locate returns the path of a limit, and tests that its position still holds the flavor and the resource that the
// import saw there.
func (l Limit) locate() (tests []operation, path string) {
	flavor := fmt.Sprintf("/spec/resourceGroups/%d/flavors/%d", l.Group, l.Flavor)
	entry := fmt.Sprintf("%s/resources/%d", flavor, l.Resource)
	return []operation{{"test", flavor + "/name", Text(l.FlavorName)}, {"test", entry + "/name", Text(l.ResourceName)}}, entry + "/" + l.Key
}

// jsonPatch carries no resourceVersion, which the status of a busy queue would outdate.
func (o *Object) jsonPatch(undo bool) Value {
	var patch []operation
	for _, f := range written(o.Fields, undo) {
		patch = append(patch, replace("/"+strings.Join(f.Path, "/"), f.From, f.To)...)
	}
	for _, l := range o.Limits {
		from, to := Text(l.Quantity), Text(l.To)
		if undo {
			from, to = to, from
		}
		tests, path := l.locate()
		patch = slices.Concat(patch, tests, replace(path, from, to))
	}
	return encode(patch)
}

// Keys of Kueue's configuration.
const (
	podsReadyKey = "waitForPodsReady"
	timeoutKey   = "timeout"
)

// step returns the arguments of the runtime's function configure, a line of the script for each.
func (c *Configuration) step(undo bool) [][]string {
	template, from, to := states(c.Fields, nil)
	patch := written(c.Fields, undo)
	if undo && c.AddsTimeout {
		patch = slices.DeleteFunc(patch, func(f Field) bool { return f.Path[0] == podsReadyKey })
		patch = append(patch, Field{Path: []string{podsReadyKey}})
	}
	if undo {
		from, to = to, from
	}
	var first [][]string
	if c.TurnsTimeoutOn {
		endless := c.endless()
		_, _, between := states(endless, nil)
		from = append(from, between...) // where an interrupted run has left it
		if !undo {
			first = [][]string{{string(nested(written(endless, false)))}}
		}
	}
	step := [][]string{{"configure", template}, {strings.Join(from, "\n")}, {strings.Join(to, "\n")}, {string(nested(patch))}}
	return append(step, first...)
}

// endless returns the fields with a timeout that never passes.
func (c *Configuration) endless() []Field {
	const year = "8760h0m0s"
	fields := slices.Clone(c.Fields)
	for i, f := range fields {
		if slices.Equal(f.Path, []string{podsReadyKey, timeoutKey}) {
			fields[i].To = Text(year)
		}
	}
	return fields
}

// steps returns the steps of a script in their order. The configuration comes first in both: a restart
// is the one step that the dry run cannot vouch for, and the runtime takes it back if it fails.
func (p *Plan) steps(undo bool) (steps [][][]string) {
	if p.Configuration != nil {
		steps = append(steps, p.Configuration.step(undo))
	}
	objects := slices.SortedStableFunc(slices.Values(p.objects), func(a, b *Object) int {
		return cmp.Compare(slices.Index(kinds, a.kind), slices.Index(kinds, b.kind))
	})
	if undo {
		slices.Reverse(objects)
		objects = slices.DeleteFunc(objects, func(o *Object) bool { return o.Permanent })
	}
	for _, o := range objects {
		steps = append(steps, o.step(undo))
	}
	return steps
}

// listFlavors returns what the template of ExpectFlavors prints. The API server lists objects by name.
func listFlavors(flavorsOfQueue map[string][]string) string {
	var b strings.Builder
	for _, queue := range slices.Sorted(maps.Keys(flavorsOfQueue)) {
		b.WriteString(queue)
		if flavors := flavorsOfQueue[queue]; len(flavors) > 0 {
			b.WriteString("[" + strings.Join(flavors, " ") + "]")
		}
		b.WriteString(";")
	}
	return b.String()
}

// Canonical returns a quantity as Kubernetes stores it, such as 1k for 1000. An undo tests for that text.
func Canonical(quantity string) string {
	parsed, notQuantity := resource.ParseQuantity(quantity)
	if notQuantity != nil {
		return quantity
	}
	return parsed.String()
}
