package file

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// This file names a what-if, so that --set, --vary and an axis give it the same words.

// Words returns a change as path=value or, if its value is a list or a mapping, as "the changed path". Outages, rules and the
// numbers of several kinds of node are named.
func (o Override) Words() string {
	path, entries := o.Path.String(), o.Value.Node.Content
	switch {
	case path == "events":
		return cmp.Or(OutagesInWords(o.Value.String()), "the changed events")
	case path == RulesPath:
		return cmp.Or(rulesInWords(o.Value.String()), Changed(path))
	case path == "rented":
		return "the rented pools"
	case path == "scale.nodes" && len(entries) > 2:
		var kinds []string
		for pair := range slices.Chunk(entries, 2) {
			kinds = append(kinds, InWords("scale.nodes"+Entry(pair[0].Value)+"="+pair[len(pair)-1].Value))
		}
		return text.OneLine(strings.Join(kinds, ", "))
	case len(entries) > 0:
		return Changed(path)
	}
	return text.OneLine(path + "=" + o.Value.String())
}

// rulesInWords writes the YAML of a list of rules for a sentence. It returns "" if the list is empty or invalid.
func rulesInWords(rules string) string {
	f, invalid := Parse("", fmt.Appendf(nil, "{apiVersion: %s, kind: Scenario, cluster: {}, workload: {rules: %s}}", APIVersion, rules))
	if invalid != nil {
		return ""
	}
	isVaried := func(string) bool { return false }
	return text.List(lists.Map(OwnRules(f.Workload.Rules), func(r Rule) string { return r.InWords(isVaried) }))
}

// InWords names the what-if of a rule, as "the a100 jobs moved to h100". It leaves out the value of a field of Set that an axis varies.
func (r Rule) InWords(isVaried func(field string) bool) string {
	var changes []string
	add := func(applies bool, change string) {
		if applies {
			changes = append(changes, change)
		}
	}

	set := &r.Set
	if isVaried("durationFactor") {
		add(set.DurationFactor != 0, "at other run times")
	} else {
		add(set.DurationFactor != 0, fmt.Sprintf("at %g times their run time", set.DurationFactor))
	}
	if isVaried("maxDuration") {
		add(set.MaxDuration != 0, "ended at a limit")
	} else {
		add(set.MaxDuration != 0, "ended after "+set.MaxDuration.String())
	}
	add(set.GPUModels != nil, "moved to "+text.Alternatives(set.GPUModels))
	add(set.Queue != "", "moved to the queue "+set.Queue)
	add(set.Priority != nil, fmt.Sprintf("at priority %d", Or(set.Priority, 0)))
	add(set.Checkpoint != nil, fmt.Sprintf("writing checkpoints every %s", Or(set.Checkpoint, Checkpoint{}).Interval))
	add(set.RequestedTime != 0, "asking for "+set.RequestedTime.String())
	add(set.Topology != nil, "with another topology request")
	add(set.Model != nil, "training another model")
	add(set.Speeds != nil, "at other speeds")
	return text.OneLine(jobWords(r.When) + " " + text.List(changes) + sizeWords(r.When))
}

// sizeWords tells apart the rules that select jobs by their size. It returns "" for any other.
func sizeWords(when JobSelector) string {
	switch {
	case when.MinGPUs > 0 && when.MaxGPUs > 0:
		return fmt.Sprintf(" (those of %d to %d GPUs)", when.MinGPUs, when.MaxGPUs)
	case when.MinGPUs > 0:
		return fmt.Sprintf(" (those of at least %s)", text.Count(int(when.MinGPUs), "GPU"))
	case when.MaxGPUs > 0:
		return fmt.Sprintf(" (those of at most %s)", text.Count(int(when.MaxGPUs), "GPU"))
	}
	return ""
}

func jobWords(when JobSelector) string {
	model := cmp.Or(when.GPUModel, Or(when.Class, JobClass{}).GPUType)
	owner := cmp.Or(when.Tenant, when.Queue, when.User, when.Account, when.Namespace, when.Partition)
	switch when {
	case JobSelector{}:
		return "all jobs"
	case JobSelector{GPUModel: model}:
		return "the " + model + " jobs"
	case JobSelector{Tenant: owner}, JobSelector{Queue: owner}, JobSelector{User: owner},
		JobSelector{Account: owner}, JobSelector{Namespace: owner}, JobSelector{Partition: owner}:
		return "the jobs of " + owner
	}
	if model != "" {
		return "some " + model + " jobs"
	}
	return "some jobs"
}

// Sentence names the prices from which a monthly cost follows. It is "" for nil, and if there is no price.
func (p *Prices) Sentence() string {
	if p == nil {
		return ""
	}
	var each []string
	add := func(prices map[string]float64, unit string) {
		for _, model := range slices.Sorted(maps.Keys(prices)) {
			kind := text.OneLine(model) + " " + unit
			if model == "default" && len(p.GPUHour)+len(p.NodeHour) > 1 {
				kind = "other " + unit
			} else if model == "default" {
				kind = unit
			}
			price := text.Trimmed(prices[model], 6)
			if _, decimals, _ := strings.Cut(price, "."); len(decimals) == 1 {
				price += "0"
			}
			each = append(each, strings.TrimSpace(price+" "+text.OneLine(p.Currency))+" for each "+kind)
		}
	}
	add(p.GPUHour, "GPU")
	add(p.NodeHour, "node")
	if each == nil {
		return ""
	}
	return "The costs rest on your hourly price of " + text.List(each) + "."
}
