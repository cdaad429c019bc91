package kubernetes

import (
	"math"

	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/volcanohalt"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// findHalts notes the Queues on which the dump's release of Volcano starts no job. The policy models a later release.
func (im *importer) findHalts() {
	im.file.Seen.VolcanoRelease = im.dump.VolcanoRelease
	if !im.hasHierarchy {
		return
	}
	var queues []volcanohalt.Queue
	for _, name := range sorted(im.volcanoQueues) {
		spec := &im.volcanoQueues[name].Spec
		queues = append(queues, volcanohalt.Queue{Name: name, Parent: spec.Parent,
			Capability: wholeUnits(spec.Capability), Deserved: wholeUnits(spec.Deserved), Guarantee: wholeUnits(spec.Guarantee.Resource)})
	}
	onNodes := func(resource string) (sum float64) {
		for i := range im.dump.Nodes {
			sum += kube.WholeUnits(resource, im.dump.Nodes[i].T.Status.Allocatable[resource])
		}
		return sum
	}

	mayHalt := im.dump.VolcanoRelease == "" || volcanohalt.Affects(im.dump.VolcanoRelease)
	if mayHalt && onNodes(im.gpu) > 0 {
		im.file.Seen.VolcanoTotal = &file.SeenTotal{GPU: inMilli(onNodes(im.gpu)), CPU: inMilli(onNodes("cpu")), Memory: file.Bytes(onNodes("memory"))}
	}

	for _, h := range volcanohalt.Find(im.dump.VolcanoRelease, queues, onNodes) {
		o := obstacle.Obstacle{Rule: obstacle.Halted, Object: "Queue " + h.Queue, Field: h.Field, Value: "Queue " + h.Parent,
			Limit: &obstacle.Limit{Resource: h.Resource, Most: h.Bound, Request: h.Amount}}
		if h.IsSum() {
			o.Object += " and its siblings"
		}
		if h.Parent == volcanohalt.Root {
			o.Value += ", by default all nodes,"
		}
		im.halts = append(im.halts, o)
		im.notModelled("that Volcano %s starts no job at all, because of the %s of %s", im.dump.VolcanoRelease, o.Field, o.Object)
	}
}

func inMilli(units float64) file.Milli { return file.Milli(math.Round(units * topology.Milli)) }

func wholeUnits(quantities map[string]string) map[string]float64 {
	amounts := map[string]float64{}
	for resource, quantity := range quantities {
		amounts[resource] = kube.WholeUnits(resource, quantity)
	}
	return amounts
}
