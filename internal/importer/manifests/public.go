package manifests

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/results/gate"
)

// A report may be public, and rendered manifests can hold credentials in any field. So this file lists what a report may
// quote, and all else is only said to have changed.

var (
	// plainName matches the names of fields and items. No URL or command is among them.
	plainName = regexp.MustCompile(`^[\w./ -]*$`)
	longFlag  = regexp.MustCompile(`^--[a-z][a-zA-Z_.-]*$`)
	// keywordField matches the fields of Kueue's and YuniKorn's configurations that hold keywords.
	keywordField = regexp.MustCompile(`(^|\.)(preemptionStrategies|requeuingStrategy\.timestamp|[fF]rameworks|quotaCheckStrategy|` +
		`excludeResourcePrefixes|properties\.(application\.sort|preemption|priority)\.\w+)$`)
)

// reported returns a difference as a report may have it.
func (d difference) reported(o *object, effect gate.Effect, reason string) gate.FieldChange {
	c := gate.FieldChange{Object: d.key.String(), Field: d.publicField(o), Effect: effect, Reason: reason, File: o.file, Line: o.line}
	showsValues := effect != gate.Unrelated && len(d.path) > 0 && d.isPublic(o)
	c.Before, c.After = shown(d.before, showsValues), shown(d.after, showsValues)
	return c
}

// publicField returns the path without the names that could be credentials. A text in a list is its own name.
func (d difference) publicField(o *object) string {
	steps := slices.Clone(d.path)
	_, isText := orDefault(d.before, d.after).(string)
	for i, step := range steps {
		name := fmt.Sprint(step)
		_, isItem := step.(itemName)
		isValue := isItem && isText && i == len(steps)-1 && !longFlag.MatchString(name)
		switch {
		case plainName.MatchString(name) && (!isValue || d.isPublic(o)):
		case isItem:
			steps[i] = itemName("…")
		default:
			steps[i] = "…"
		}
	}
	return steps.String()
}

func (d difference) isPublic(o *object) bool {
	return d.mayQuote(o, d.path, d.before) && d.mayQuote(o, d.path, d.after)
}

// mayQuote reports whether a report may have all that flow writes of a value in the object.
func (d difference) mayQuote(o *object, at path, value any) bool {
	for i, item := range listAt(value) {
		place := at.to(i)
		if name := textAt(item, "name"); name != "" {
			place, item = place.to("name"), name
		}
		if !d.mayQuote(o, place, item) {
			return false
		}
	}
	for key, member := range mappingOf(value) {
		if !plainName.MatchString(key) || !d.mayQuote(o, at.to(key), member) {
			return false
		}
	}
	isScalar := value != nil && listAt(value) == nil && mappingOf(value) == nil
	return !isScalar || d.mayQuoteScalar(o, at, value)
}

func (d difference) mayQuoteScalar(o *object, at path, value any) bool {
	field := at.withoutItems().String()
	_, isAmount := quantityIn(value)
	switch {
	case isAmount && (isGPUQuota(d.key.kind, at) || isDevice(fmt.Sprint(at.last()))):
		return true
	case at.isWithin("metadata"):
		return field == "metadata.annotations.yunikorn.apache.org/namespace.quota"
	case d.key.isPolicy(), namespaceCeilings[d.key.kind] != nil, d.key.kind == "Node":
		return true
	case schedulerIn(o.body) != "":
		isArgument := strings.HasSuffix(field, ".args") || strings.HasSuffix(field, ".command")
		isSchedulingFlag := isArgument && schedulingFlag.MatchString(flagName(textAt(value))) && !strings.Contains(textAt(value), ":")
		return isSchedulingFlag || field == "spec.replicas" || strings.HasSuffix(field, "containers.image")
	case isInConfiguration(o.body, at), yunikornSetting.MatchString(field):
		isSetting := kustomize.Setting(fmt.Sprint(at.withoutItems().last()), textAt(value)) == textAt(value)
		return isAmount || isSetting || keywordField.MatchString(field)
	}
	return false
}

// isInConfiguration reports whether a path leads into a scheduler's configuration, and not into another entry beside it.
func isInConfiguration(body fields, at path) bool {
	return isConfiguration(body) || len(at) > 2 && isConfiguration(at[:2].in(body))
}

// shown returns the text of a value, nil if it is absent, and "" if it is hidden.
func shown(v any, showsValue bool) *string {
	switch {
	case v == nil:
		return nil
	case !showsValue:
		return new("")
	}
	return new(flow(v))
}
