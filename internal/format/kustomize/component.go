package kustomize

import (
	"regexp"
	"strings"
)

// The files of a component.
const (
	File        = "kustomization.yaml"
	ObjectsFile = "objects.yaml"
)

// A Component patches the objects of the kustomization that lists it, and adds others.
type Component struct {
	Patches []Patch
	Objects []string // each in JSON
}

// A Target names an object. Manifests often get their namespace later, so it has none. An empty Version matches all.
type Target struct{ Group, Version, Kind, Name string }

// A Patch has, in JSON, either the fields to merge into its target or a list of operations.
type Patch struct {
	Target
	Body string
}

// IsEmpty reports whether the component changes nothing.
func (c *Component) IsEmpty() bool { return len(c.Patches)+len(c.Objects) == 0 }

// SetText adds the patch that replaces an entry of a ConfigMap. Kustomize cannot patch a part of it.
func (c *Component) SetText(configMap, key string, text Node) {
	body := mustParse("{}")
	if IsCompressed(key) {
		body.At("binaryData").SetText(key, Compress(text.String()))
	} else {
		body.At("data").SetText(key, text.String())
	}
	c.Patches = append(c.Patches, Patch{Target{Kind: "ConfigMap", Name: configMap}, body.String()})
}

// Files returns the content of File, and that of ObjectsFile, which is empty if the component adds no objects.
func (c *Component) Files() (kustomization, objects string) {
	k := mustParse(`{"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component"}`)
	if c.Objects != nil {
		k.Append("resources", ObjectsFile)
	}
	for _, o := range c.Objects {
		objects += "---\n" + mustParse(o).String()
	}
	for _, p := range c.Patches {
		entry := k.Append("patches", "{}")
		// Kustomize reads the name as a regular expression.
		for _, field := range [][2]string{{"group", p.Group}, {"version", p.Version}, {"kind", p.Kind}, {"name", regexp.QuoteMeta(p.Name)}} {
			if field[1] != "" {
				entry.At("target").SetText(field[0], field[1])
			}
		}
		entry.SetText("patch", p.text())
	}
	return k.String(), objects
}

// text gives the fields to merge the kind and the name that Kustomize requires of them.
func (p Patch) text() string {
	body := mustParse(p.Body).String()
	if strings.HasPrefix(p.Body, "[") {
		return body
	}
	head := mustParse("{}")
	head.SetText("kind", p.Kind)
	head.At("metadata").SetText("name", p.Name)
	return head.String() + body
}
