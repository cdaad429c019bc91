package kueuescript

import (
	"slices"

	"github.com/gangplan/gangplan/internal/format/kustomize"
)

// Targets returns the existing objects that the plan changes.
func (p *Plan) Targets() (targets []kustomize.Target) {
	for _, o := range p.objects {
		if !o.New {
			targets = append(targets, o.target(""))
		}
	}
	if c := p.Configuration; c != nil {
		targets = append(targets, kustomize.Target{Kind: "ConfigMap", Name: c.ConfigMap})
	}
	return targets
}

func (o *Object) target(version string) kustomize.Target {
	return kustomize.Target{Group: group, Version: version, Kind: string(o.kind), Name: o.name}
}

// PatchObjects adds all changes but that of the configuration to a component.
func (p *Plan) PatchObjects(c *kustomize.Component) {
	for _, o := range p.objects {
		if o.New {
			c.Objects = append(c.Objects, string(o.manifest(append(slices.Clone(o.Fields), createdBy))))
			continue
		}
		add := func(version string, body Value) {
			c.Patches = append(c.Patches, kustomize.Patch{Target: o.target(version), Body: string(body)})
		}
		fields := written(o.Fields, false)
		// A manifest may have another version than the API server shows, and the versions differ in this field.
		if at := slices.IndexFunc(fields, namesCohort); at >= 0 {
			add("v1beta1", nested([]Field{{Path: []string{"spec", "cohort"}, To: fields[at].To}}))
			add("v1beta2", nested([]Field{{Path: []string{"spec", "cohortName"}, To: fields[at].To}}))
			fields = slices.Delete(fields, at, at+1)
		}
		if len(fields) > 0 {
			add("", nested(fields))
		}
		var operations []operation
		for _, l := range o.Limits {
			tests, path := l.locate()
			change := operation{Op: "remove", Path: path}
			if l.To != "" {
				change = operation{"replace", path, Text(l.To)}
			}
			operations = append(append(operations, tests...), change)
		}
		if operations != nil {
			add("", encode(operations))
		}
	}
}

func namesCohort(f Field) bool { return f.Path[1] == "cohort" || f.Path[1] == "cohortName" }

// Patch adds the change of the configuration, which is text today, to a component. If it turns the timeout on,
// the first component gets one that never passes, and the second the real one: see configure in runtime.sh.
func (c *Configuration) Patch(key string, text kustomize.Node, first, second *kustomize.Component) {
	load := func(to *kustomize.Component, fields []Field) {
		for _, f := range written(fields, false) {
			last := len(f.Path) - 1
			text.At(f.Path[:last]...).Set(f.Path[last], string(f.To))
		}
		to.SetText(c.ConfigMap, key, text)

		// Kueue reads its configuration only when it starts, and a new annotation restarts it.
		restart := Field{Path: []string{"spec", "template", "metadata", "annotations", "gangplan.io/readiness-timeout"},
			To: Text(text.At(podsReadyKey).Text(timeoutKey))}
		manager := kustomize.Target{Group: "apps", Kind: "Deployment", Name: c.Deployment}
		to.Patches = append(to.Patches, kustomize.Patch{Target: manager, Body: string(nested([]Field{restart}))})
	}
	if c.TurnsTimeoutOn {
		load(first, c.endless())
		load(second, c.Fields)
	} else {
		load(first, c.Fields)
	}
}
