package kube

import (
	"cmp"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/topology"
)

// groupUnderKAI returns the PodGroup that the KAI scheduler has made for a pod, or nil.
func (c *census) groupUnderKAI(pod *Object) *Object {
	return c.m.dump.auxiliaryObject("PodGroup", pod.Namespace, pod.text("metadata", "annotations", "pod-group-name"))
}

// A kaiRefusal is why KAI has not scheduled a PodGroup. gangplan has no model of KAI to ask.
type kaiRefusal struct {
	words     string
	obstacles []obstacle.Obstacle // nil unless it is a limit of GPUs
}

// noteKAIRefusal keeps the latest reason in the status of a PodGroup.
func (d *Dump) noteKAIRefusal(group *Object) {
	for _, condition := range decode.Items(decode.Child(group.node, "status", "schedulingConditions")) {
		reasons := decode.Items(decode.Child(condition, "reasons"))
		if len(reasons) == 0 || stringField(condition, "status") == "False" || !group.deleted.to.IsZero() {
			continue
		}

		reason := strings.Clone(stringField(reasons[0], "reason"))
		refusal := kaiRefusal{words: strings.TrimSuffix(reason+": "+messageOf(reasons[0]), ": ")}
		queue := decode.Child(reasons[0], "details", "queueDetails")
		if limit := limitUnderKAI(reason, queue); limit != nil {
			refusal.obstacles = []obstacle.Obstacle{{Rule: obstacle.QuotedLimit, Object: "Queue " + stringField(queue, "name"), Field: reason, Limit: limit}}
		}
		if d.kaiRefusals == nil {
			d.kaiRefusals = map[string]kaiRefusal{}
		}
		d.kaiRefusals[group.key()] = refusal
	}
}

// quoteKAI gives a job the refusal of a waiting pod's group.
func (c *census) quoteKAI(j *members, pod *Object) {
	if group := c.groupUnderKAI(pod); group != nil {
		refusal := c.m.dump.kaiRefusals[group.key()]
		j.Reason, j.Obstacles = refusal.words, refusal.obstacles
	}
}

// limitUnderKAI returns the GPUs in the details of a reason if the job would exceed them, or nil.
func limitUnderKAI(reason string, queue *yaml.Node) *obstacle.Limit {
	gpus := func(field string) (milli int64, isSet bool) {
		for _, m := range decode.Members(decode.Child(queue, field)) {
			if labels.IsGPU(m.Key.Value) {
				return Quantity(topology.GPU, cmp.Or(scalar(m.Value), "0"))
			}
		}
		return 0, false
	}
	fields, isLimit := map[string][3]string{
		"OverLimit":               {"queueResourceLimits", "queueAllocatedResources", "podGroupRequestedResources"},
		"NonPreemptibleOverQuota": {"queueDeservedResources", "queueAllocatedNonPreemptibleResources", "podGroupRequestedNonPreemptibleResources"},
	}[reason]
	if !isLimit {
		return nil
	}
	most, isSet := gpus(fields[0])
	used, _ := gpus(fields[1]) // 0 if it is absent
	request, _ := gpus(fields[2])
	if !isSet || used+request <= most {
		return nil
	}
	return obstacle.NewLimit(int(topology.GPU), nil, most, used, request)
}
