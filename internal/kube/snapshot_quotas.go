package kube

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/stuck"
)

// This file reads what stuck.ApplyQuotas compares: the limits of ResourceQuotas, and the pods that jobs lack.

// quotaLimitsOf returns the limits that a ResourceQuota puts on pods, those on accelerators first. It returns nil
// for a scope that is not evaluated.
func quotaLimitsOf(o *Object) []stuck.QuotaLimit {
	classes, isEvaluated := priorityClassesOfQuota(o)
	if !isEvaluated {
		return nil
	}
	return limitsOf(o, classes)
}

// limitsOf is quotaLimitsOf whatever the scope.
func limitsOf(o *Object, classes []string) []stuck.QuotaLimit {
	var onAccelerators, others []stuck.QuotaLimit
	for _, m := range decode.Members(decode.Child(o.node, "spec", "hard")) {
		key := strings.Clone(m.Key.Value)
		resource := resourceOfQuotaKey(key)
		hard := quotaAmount(resource, decode.Resolve(m.Value))
		if resource == "" || hard == nil {
			continue
		}

		limit := stuck.QuotaLimit{
			Namespace: cmp.Or(o.Namespace, "default"), Name: o.Name, PriorityClasses: classes,
			Key: key, Resource: resource, IsOnLimits: strings.HasPrefix(key, "limits."),
			Hard: *hard, Used: quotaAmount(resource, decode.Child(o.node, "status", "used", key)),
		}
		if labels.IsAccelerator(resource) {
			onAccelerators = append(onAccelerators, limit)
		} else {
			others = append(others, limit)
		}
	}
	return append(onAccelerators, others...)
}

// priorityClassesOfQuota returns nil for a quota without a scope. Only a list of PriorityClasses is evaluated.
func priorityClassesOfQuota(o *Object) (classes []string, isEvaluated bool) {
	scopes := decode.Items(decode.Child(o.node, "spec", "scopes"))
	selectors := decode.Items(decode.Child(o.node, "spec", "scopeSelector", "matchExpressions"))
	switch {
	case len(scopes) > 0 || len(selectors) > 1:
		return nil, false
	case len(selectors) == 0:
		return nil, true
	}

	selector := selectors[0]
	classes = lists.Map(decode.Items(decode.Child(selector, "values")), func(n *yaml.Node) string { return strings.Clone(scalar(n)) })
	return classes, classes != nil && stringField(selector, "scopeName") == "PriorityClass" && stringField(selector, "operator") == "In"
}

// resourceOfQuotaKey returns the resource of pods that a key of spec.hard limits, or "". Kubernetes limits an extended
// resource only under the prefix requests.
func resourceOfQuotaKey(key string) string {
	switch key {
	case "pods", "count/pods":
		return "pods"
	case "cpu", "memory", "limits.cpu", "limits.memory":
		return strings.TrimPrefix(key, "limits.")
	}
	if resource, isRequest := strings.CutPrefix(key, "requests."); isRequest {
		return resource
	}
	return ""
}

// quotaAmount returns a quantity in the units of stuck.Amounts, or nil if it is absent or invalid.
func quotaAmount(resource string, value *yaml.Node) *int64 {
	n, isNumber := Quantity(ResourceOf(resource), scalar(value))
	if !isNumber || n < 0 {
		return nil
	}
	return new(requests{resource: n}.amounts()[resource])
}

// noteAbsentPods records the pods that a job needs and that do not exist. It runs after members.job.
func (c *census) noteAbsentPods(j *members) {
	pods := slices.Concat(j.Bound, j.Waiting)
	needed := j.Needs
	if len(j.placeholders) > 0 {
		// YuniKorn binds no pod of a gang before all its placeholders exist, and those count against a quota too.
		hasBegun := slices.ContainsFunc(j.Bound, func(p stuck.Pod) bool { return !p.IsPlaceholder })
		if hasBegun {
			return
		}
		pods, needed = j.placeholders, j.need.pods
	} else {
		pods = lists.Filter(pods, func(p stuck.Pod) bool { return !p.IsOptional })
	}
	if len(pods) == 0 || len(pods) >= needed {
		return
	}

	j.NeedsAbsent = needed - len(pods)
	differs := func(p stuck.Pod) bool { return !maps.Equal(p.Requests, pods[0].Requests) }
	switch {
	case j.owner != nil && len(j.placeholders) == 0:
		j.Absent = c.absentPodsOf(j.owner, j.unfinished, j.succeeded)
	case !slices.ContainsFunc(pods, differs): // without templates, equal pods are all that shows their peers
		j.Absent = []stuck.AbsentPods{{Count: j.NeedsAbsent, Requests: pods[0].Requests}}
	}
}

// absentPodsOf returns the pods of an owner's templates, less those that are counted by role.
func (c *census) absentPodsOf(o *owner, unfinished, succeeded map[string]int) (absent []stuck.AbsentPods) {
	startsLater := func(p part) bool { return p.role.After != nil && unfinished[p.name] == 0 }
	countOf := func(p part) int { return int(p.neededPods()) - unfinished[p.name] - succeeded[p.name] }
	parts := lists.Filter(o.gang.parts, func(p part) bool { return countOf(p) > 0 })
	if due := slices.DeleteFunc(slices.Clone(parts), startsLater); len(due) > 0 {
		parts = due
	}

	for _, p := range parts {
		spec := &p.template.Spec
		requested := c.m.dump.podRequests(cmp.Or(o.Namespace, "default"), spec)
		requested["pods"] = 1
		limits := requests{}
		for _, container := range spec.Containers {
			limits.add(requestsOf(container.Resources.Limits))
		}
		absent = append(absent, stuck.AbsentPods{Count: countOf(p), Requests: requested.amounts(), Limits: limits.amounts(), PriorityClass: spec.PriorityClassName})
	}
	return absent
}

// firstPods returns how many pods a job that has none needs to begin.
func (o *owner) firstPods() int {
	n := o.need()
	if n.evidence == stuck.Unknown {
		return 1
	}
	return max(1, min(n.pods, n.atOnce))
}
