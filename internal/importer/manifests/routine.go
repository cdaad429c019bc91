package manifests

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// policyKinds are the queues, flavors and priority classes, with the objects that are part of their definition.
var policyKinds = strings.Fields(`ClusterQueue LocalQueue Cohort Queue AdmissionCheck ResourceFlavor Topology
	PriorityClass WorkloadPriorityClass`)

var (
	schedulerImage = regexp.MustCompile(`(?:^|/)(kueue|vc-scheduler|kube-scheduler|yunikorn:scheduler)(?:$|[:@]|-\d|-latest)`)
	schedulingFlag = regexp.MustCompile(`\[--?(feature-gates|config|schedule.*|default-queue|priority-class|node-selector|.*-nodes.*)\]$`)
	// processSetting matches the parts of a configuration that tune the scheduler's process and decide nothing.
	processSetting = regexp.MustCompile(`(^|\.)(clientConnection|controller|objectRetentionPolicies|visibilityServer|enable\w*Profiling)\b`)
	// extension matches the items whose addition leaves today's jobs alone.
	extension = regexp.MustCompile(`(queues|profiles|[fF]rameworks)\[[^]]*\]$`)
	// yunikornSetting matches the entries of YuniKorn's ConfigMaps that say which pods it schedules, and how.
	yunikornSetting = regexp.MustCompile(`^data\.(service\.(disableGangScheduling|policyGroup|schedulingInterval)|admissionController\.filtering)`)
)

// altersPolicy reports whether a difference alters an existing queue, flavor or priority class, or the scheduler's
// own scheduling configuration. Only such a difference fails the gate for not being modelled.
func (p *pair) altersPolicy(d difference) bool {
	field := d.path.String()
	body := p.objectOf(d).body
	isAdded := d.before == nil
	ofScheduler := slices.Contains([]string{kueueGroup, volcanoGroup, "scheduling.k8s.io"}, d.key.group)
	isPolicy := ofScheduler && slices.Contains(policyKinds, d.key.kind)
	switch {
	case strings.HasPrefix(field, "metadata.labels"), isAdded && extension.MatchString(field), selectsMoreNamespaces(d, body):
		return false
	case isPolicy && isAdded && field == "":
		return body["globalDefault"] == true // it gives today's pods another priority
	case isPolicy:
		return true
	case schedulerIn(body) != "":
		goesAway := field == "" && !isAdded || field == "spec.replicas"
		return schedulingFlag.MatchString(field) || goesAway && !p.after.runs(schedulerIn(body))
	case processSetting.MatchString(field), strings.HasPrefix(field, "metadata."):
		return false
	case d.key.kind == "Kueue": // the operator's form of the Configuration
		return strings.HasPrefix(field, "spec.config.") || field == "" && !isAdded
	case d.key.kind == "ConfigMap" && len(d.path) > 1:
		entry := valueAt(body, "data", fmt.Sprint(d.path[1]))
		return isConfiguration(entry) || isConfiguration(d.before) || yunikornSetting.MatchString(field)
	}
	return holdsConfiguration(body)
}

var selectorValue = regexp.MustCompile(`^spec\.namespaceSelector\.matchExpressions\[(\d+)\]\.values\[`)

// selectsMoreNamespaces reports whether a difference only opens a queue to a further namespace, as for a new team.
func selectsMoreNamespaces(d difference, body fields) bool {
	match := selectorValue.FindStringSubmatch(d.path.String())
	for i, expression := range listAt(body, "spec", "namespaceSelector", "matchExpressions") {
		if match != nil && match[1] == fmt.Sprint(i) {
			operator := textAt(expression, "operator")
			return operator == "In" && d.before == nil || operator == "NotIn" && d.after == nil
		}
	}
	return false
}

func (p *pair) objectOf(d difference) *object {
	return cmp.Or(p.after.objects[d.key], p.before.objects[d.key])
}

func isConfiguration(document any) bool {
	group, _, _ := strings.Cut(textAt(document, "apiVersion"), "/")
	isVersioned := group == "config."+kueueGroup || group == "kubescheduler.config.k8s.io"
	return isVersioned || listAt(document, "tiers") != nil || listAt(document, "partitions") != nil
}

func holdsConfiguration(body fields) bool {
	for _, entry := range mappingOf(body["data"]) {
		if isConfiguration(entry) {
			return true
		}
	}
	return isConfiguration(body)
}

// schedulerIn returns the name of the scheduler's image that an object runs, or "".
func schedulerIn(body fields) string {
	pod := orDefault(valueAt(body, "spec", "template"), body)
	for _, container := range listAt(pod, "spec", "containers") {
		match := schedulerImage.FindStringSubmatch(textAt(container, "image"))
		if match != nil {
			return match[1]
		}
	}
	return ""
}

func (s *Set) runs(scheduler string) bool {
	for _, o := range s.objects {
		if schedulerIn(o.body) == scheduler && valueAt(o.body, "spec", "replicas") != 0 {
			return true
		}
	}
	return false
}
