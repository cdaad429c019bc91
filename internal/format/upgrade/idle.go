package upgrade

import (
	"slices"
	"strconv"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// This file gives "idle" its one meaning, the time that is unused while jobs wait. Three metrics had the word for all unused time.

const idleHours = "idle_gpu_hours"

var unusedNames = strings.NewReplacer(
	"gpu_hours.idle", "gpu_hours.unused",
	"window.idle_gpu_hours", "window.unused_gpu_hours",
	"cost.idle", "cost.unused",
)

// Metric returns today's name of a metric.
func Metric(name string) string { return unusedNames.Replace(name) }

// blockedReasons are in the order of the ledger. A gate compares the sum of their accounts to the last bit.
var blockedReasons = []string{"reserved", "backoff", "gate", "order", "latency", "preemption", "insufficient", "quota", "shape", "topology"}

// idleFrom sums the accounts of the window, or those of the whole run if it was stored without one. It is false without accounts.
func idleFrom(hours func(metric string) (float64, bool)) (float64, bool) {
	for _, accounts := range []string{"window.gpu_hours.", "gpu_hours."} {
		held, hasHeld := hours(accounts + "held")
		free, hasFree := 0.0, false
		for _, reason := range blockedReasons {
			blocked, isStored := hours(accounts + "blocked_" + reason)
			free += blocked
			hasFree = hasFree || isStored
		}
		if hasHeld && hasFree {
			return held + free, true
		}
	}
	return 0, false
}

// idleOfResult renames the metrics of an object, which may be its keys or stand in its texts, and derives the idle GPU-hours.
func idleOfResult(o *object) {
	for _, key := range slices.Clone(o.keys) {
		o.values[key] = withNewMetrics(o.values[key])
		o.rename(key, Metric(key))
	}
	if isCost := o.has("wasted_by_cause"); isCost {
		o.rename("idle", "unused")
	}
	if isPointOfPlan := o.has("share_of_capacity"); isPointOfPlan {
		o.rename(idleHours, "unused_gpu_hours")
	}

	hours := func(metric string) (float64, bool) { return o.number(metric), o.has(metric) }
	if idle, hasAccounts := idleFrom(hours); hasAccounts {
		o.fill(idleHours, idle)
	}
}

func withNewMetrics(value any) any {
	switch value := value.(type) {
	case string:
		return Metric(value)
	case []any:
		for i := range value {
			value[i] = withNewMetrics(value[i])
		}
	}
	return value
}

// renameMetrics rewrites the keys and values below a node, which may be nil.
func renameMetrics(n *yaml.Node) {
	if n == nil {
		return
	}
	n.Value = Metric(n.Value)
	for _, child := range n.Content {
		renameMetrics(child)
	}
}

// idleOfBaseline derives the idle GPU-hours of each seed from the metrics of one policy.
func idleOfBaseline(metrics *yaml.Node) {
	if metrics == nil || decode.Child(metrics, idleHours) != nil {
		return
	}
	bySeed := &yaml.Node{Kind: yaml.SequenceNode}
	for seed := range decode.Items(decode.Child(metrics, "gpu_hours.held")) {
		hours := func(metric string) (float64, bool) {
			stored := decode.Items(decode.Child(metrics, metric))
			if seed >= len(stored) {
				return 0, false
			}
			number, invalid := strconv.ParseFloat(stored[seed].Value, 64)
			return number, invalid == nil
		}
		idle, hasAccounts := idleFrom(hours)
		if !hasAccounts {
			return
		}
		bySeed.Content = append(bySeed.Content, scalar(metrics, strconv.FormatFloat(idle, 'g', -1, 64)))
	}
	if bySeed.Content != nil {
		put(metrics, idleHours, bySeed)
	}
}
