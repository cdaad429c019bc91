package manifests

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/topology"
)

const (
	kueueGroup      = "kueue.x-k8s.io"
	volcanoGroup    = "scheduling.volcano.sh"
	schedulingGroup = "scheduling.k8s.io"
)

// contentHash ends the name of an object that a generator of Kustomize made. It changes with the layout of the content.
var contentHash = regexp.MustCompile(`-[bcdfghkmt24-9]{10}$`)

// normalize gives objects that mean the same the same fields.
func (s *Set) normalize() {
	stableNames := map[string]string{}
	for _, key := range sortedKeys(s.objects) {
		stable := key
		stable.name = contentHash.ReplaceAllString(key.name, "")
		if isGenerated := key.kind == "ConfigMap" || key.kind == "Secret"; isGenerated && s.objects[stable] == nil {
			stableNames[key.name], s.objects[stable] = stable.name, s.objects[key]
			delete(s.objects, key)
		}
	}
	for key, last := range s.objects {
		for _, o := range last.withHidden() {
			dropBookkeeping(key, o.body)
			if key.group == kueueGroup {
				toV1beta2(key.kind, o.body)
			}
			if key.isVolcanoQueue() && valueAt(o.body, "spec", "parent") == "" { // the webhook takes it for absent
				delete(mappingOf(o.body["spec"]), "parent")
			}
			canonical("", o.body, stableNames)
		}
	}
}

// dropBookkeeping removes what an API server adds. It keeps the UID, for which the import tolerates newer fields, and
// the state of a Volcano Queue.
func dropBookkeeping(key objectKey, body fields) {
	metadata := mappingOf(body["metadata"])
	for _, name := range []string{"creationTimestamp", "resourceVersion", "generation", "managedFields", "selfLink", "finalizers"} {
		delete(metadata, name)
	}
	delete(mappingOf(metadata["annotations"]), "kubectl.kubernetes.io/last-applied-configuration")
	switch key.kind {
	case "Queue":
		body["status"] = fields{"state": valueAt(body, "status", "state")}
	case "Node":
		body["status"] = fields{"allocatable": valueAt(body, "status", "allocatable")}
	default:
		delete(body, "status")
	}
}

// parseEntries replaces the entries of a ConfigMap that are one YAML mapping.
func parseEntries(data fields) error {
	for name, entry := range data {
		text, _ := entry.(string)
		var document, next yaml.Node
		decoder := yaml.NewDecoder(strings.NewReader(text))
		if decoder.Decode(&document) != nil || decoder.Decode(&next) == nil {
			continue
		}
		body, err := valueOf(document.Content[0])
		if errors.Is(err, errTooDeep) {
			return err
		}
		if body != nil && err == nil {
			data[name] = embedded(body)
		}
	}
	return nil
}

// toV1beta2 converts an object of Kueue as its conversion webhook does.
func toV1beta2(kind string, body fields) {
	if kind == "Workload" {
		return
	}
	body["apiVersion"] = kueueGroup + "/v1beta2"
	spec := mappingOf(body["spec"])
	for old, now := range map[string]string{"cohort": "cohortName", "parent": "parentName"} {
		if value, has := spec[old]; has {
			spec[now] = value
			delete(spec, old)
		}
	}
	if checks := listAt(spec, "admissionChecks"); len(checks) > 0 {
		spec["admissionChecksStrategy"] = fields{"admissionChecks": lists.Map(checks, func(name any) any { return fields{"name": name} })}
	}
	delete(spec, "admissionChecks")
	fungibility := mappingOf(spec["flavorFungibility"])
	for when, action := range fungibility {
		if action == "Borrow" || action == "Preempt" {
			fungibility[when] = "MayStopSearch"
		}
	}
}

// orderedLists are the fields in which the order of the items means something.
var orderedLists = strings.Fields(`flavors levels preemptionStrategies tiers plugins placementrules partitions
	profiles enabled extenders shape initContainers`)

// canonical removes nulls, sorts the lists that are sets, and replaces generated names. field holds the value.
func canonical(field string, v any, stableNames map[string]string) any {
	switch v := v.(type) {
	case string:
		if field == "actions" { // Volcano's
			return strings.Join(strings.Fields(strings.ReplaceAll(v, ",", " ")), ", ")
		}
		return cmp.Or(stableNames[v], v)
	case []any:
		for i := range v {
			v[i] = canonical("", v[i], stableNames)
		}
		if field == "args" || field == "command" {
			return canonicalFlags(v)
		}
		if !slices.Contains(orderedLists, field) {
			order := lists.Order(len(v), func(i int) string { return fmt.Sprint(nameOfItem(v[i]), " ", v[i]) })
			return lists.Map(order, func(i int) any { return v[i] })
		}
	}
	m := mappingOf(v)
	maps.DeleteFunc(m, func(key string, value any) bool {
		isChecksum := field == "annotations" && strings.Contains(key, "checksum") // it restarts pods when a ConfigMap changes
		isPruned := value == nil && !slices.Contains(yunikornLimits, field)
		return isPruned || isChecksum
	})
	for key := range m {
		name := key
		if labelMaps[field] { // a label's key names no field
			name = ""
		}
		m[key] = canonical(name, m[key], stableNames)
	}
	return v
}

// canonicalFlags writes each flag as --name=value, and sorts the flags behind the other arguments.
func canonicalFlags(arguments []any) []any {
	var words []string
	for _, argument := range arguments {
		word, last := fmt.Sprint(argument), len(words)-1
		isValue := last >= 0 && flagName(words[last]) == words[last] && flagName(word) == ""
		if isValue {
			words[last] += "=" + word
		} else {
			words = append(words, word)
		}
	}
	slices.SortStableFunc(words, func(a, b string) int { return cmp.Compare(flagName(a), flagName(b)) })
	return lists.Map(words, func(word string) any {
		if gates, has := strings.CutPrefix(word, "--feature-gates="); has {
			return "--feature-gates=" + strings.Join(slices.Sorted(strings.SplitSeq(gates, ",")), ",")
		}
		return word
	})
}

var flagPrefix = regexp.MustCompile(`^-[^=]+`)

// flagName returns "" for an argument that is no flag.
func flagName(argument string) string { return flagPrefix.FindString(argument) }

// nameOfItem returns what identifies an item of a list, or "".
func nameOfItem(item any) string {
	if word, isText := item.(string); isText {
		return cmp.Or(flagName(word), word)
	}
	return cmp.Or(textAt(item, "name"), textAt(item, "schedulerName"))
}

// defaults are the values that the API server fills in, by kind and path.
var defaults = map[string]any{
	"ClusterQueue.spec.queueingStrategy":                     "BestEffortFIFO",
	"ClusterQueue.spec.stopPolicy":                           "None",
	"ClusterQueue.spec.preemption.withinClusterQueue":        "Never",
	"ClusterQueue.spec.preemption.reclaimWithinCohort":       "Never",
	"ClusterQueue.spec.preemption.borrowWithinCohort.policy": "Never",
	"ClusterQueue.spec.flavorFungibility.whenCanBorrow":      "MayStopSearch",
	"ClusterQueue.spec.flavorFungibility.whenCanPreempt":     "TryNextFlavor",
	"ClusterQueue.spec.fairSharing.weight":                   1,
	"Cohort.spec.fairSharing.weight":                         1,
	"LocalQueue.spec.fairSharing.weight":                     1,
	"LocalQueue.spec.stopPolicy":                             "None",
	"Queue.spec.weight":                                      1,
	"Queue.spec.priority":                                    0,
	"Queue.spec.reclaimable":                                 true,
	"Queue.spec.parent":                                      "root",
	"Queue.spec.dequeueStrategy":                             "traverse",
	"Queue.status.state":                                     "Open",
	"PriorityClass.preemptionPolicy":                         "PreemptLowerPriority",
	"PriorityClass.globalDefault":                            false,
	"Deployment.spec.replicas":                               1,
}

var (
	quantityField = regexp.MustCompile(`\b(resources|capability|deserved|guarantee|hard|weight)\b`)
	durationField = regexp.MustCompile(`(?i)(time|timeout|interval|delay|duration)$`)
)

// labelMaps are the fields that hold labels and the like. An empty one differs from none, and each value is text.
var labelMaps = map[string]bool{
	"labels": true, "nodeLabels": true, "matchLabels": true, "nodeSelector": true, "selector": true, "annotations": true,
}

// losesQuotes reports whether the text of a label becomes a number or a boolean, which an API server rejects.
func losesQuotes(at path, before, after any) bool {
	_, wasText := before.(string)
	_, isText := after.(string)
	return labelMaps[at.holder()] && wasText && !isText && before == textAt(after) && after != nil
}

// sameValue compares two values of a field, such as 1Ti and 1024Gi, or 5m and 300s. An empty text is the same as none, as
// in the structs of an API, except in maps and quantities.
func sameValue(at path, a, b any) bool {
	x, y := textAt(a), textAt(b)
	field := at.withoutItems().String() // the name of an item is the user's
	isOneSided := a == nil || b == nil
	isQuantity := quantityField.MatchString(field)
	switch {
	case labelMaps[at.holder()]:
		return x == y && !isOneSided && !losesQuotes(at, a, b)
	case at.holder() == "properties" && isOneSided: // in YuniKorn an empty one replaces the parent's
		return false
	case isQuantity && isOneSided && at.holder() != "arguments": // an empty quantity is invalid
		return false
	case x == y:
		return true
	case durationField.MatchString(field):
		first, errFirst := time.ParseDuration(x)
		second, errSecond := time.ParseDuration(y)
		return errFirst == nil && errSecond == nil && first == second
	case isQuantity:
		first, isFirst := kube.Quantity(topology.CPU, x)
		second, isSecond := kube.Quantity(topology.CPU, y)
		return isFirst && isSecond && first == second
	}
	return false
}
