package quickstart

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/workloads"
)

// rackOversubscription is assumed for a cluster of several racks.
const rackOversubscription = 4

// sets reports whether a field was given, even as null.
func (c *Changes) sets(path string) bool {
	return slices.ContainsFunc(c.list, func(o file.Override) bool { return o.Path.String() == path })
}

// splitFabric sets apart the changes to fields of a fabric whose profile is not given.
func (c *Changes) splitFabric() (rest, inFabric *Changes) {
	rest, inFabric = &Changes{err: c.err}, &Changes{}
	for _, o := range c.list {
		to := rest
		if strings.HasPrefix(o.Path.String(), "fabric.") && !c.sets("fabric") && !c.sets("fabric.profile") {
			to = inFabric
		}
		to.list = append(to.list, o)
	}
	return rest, inFabric
}

// chooseNetwork returns the fabric and the models that the user left open, and their descriptions.
func (s *Start) chooseNetwork(given *Changes) (c *Changes, assumed notice.List) {
	const origin = "the generated scenario"
	c = &Changes{}
	some := func(is func(workloads.Job) bool) bool {
		for j := range s.Config.NumJobs() {
			if is(s.Config.Job(j)) {
				return true
			}
		}
		return false
	}
	// The processors of an SWF log stand in for GPUs, and train nothing.
	if s.TraceFormat == "swf" || given.sets("fabric") && s.file.Fabric == nil ||
		!some(func(j workloads.Job) bool { return j.TotalGPUs() >= 2*topology.Milli }) {
		return c, nil
	}
	if w := &s.file.Workload; w.Trace != nil && w.Models == nil && !given.sets("workload.models") {
		c.Set(origin, "workload.models", "llm")
		assumed = append(assumed, simplified("generated-models", "jobs of several GPUs train language models that suit their size (workload.models: llm)"))
	}
	cluster := s.Config.Cluster
	if s.file.Fabric != nil {
		return c, assumed
	}
	profile := training.ProfileFor(commonGPU(cluster))
	shipped, _ := fabric.Lookup(profile)
	if _, err := fabric.New(shipped, cluster, nil); err != nil {
		return &Changes{}, notice.List{simplified("no-fabric", "fabric %s does not fit the cluster: %v", profile, err)}
	}
	value, note := profile, "fabric "+profile
	_, own := given.splitFabric()
	if rack := cluster.HostLevel() - 1; own.list == nil && rack >= 0 && cluster.LevelStart[rack+1]-cluster.LevelStart[rack] > 1 {
		ratio, why := rackOversubscription, ""
		if some(func(j workloads.Job) bool { return j.RecordedWait != 0 }) {
			ratio, why = 1, ", to keep waits comparable with the recorded ones"
		}
		level := cluster.Levels[rack]
		value = fmt.Sprintf("{profile: %s, levels: {%s: {oversubscription: %d}}}", profile, strconv.Quote(level), ratio)
		note += fmt.Sprintf(" with %s uplinks at %d:1 (fabric.levels.%[1]s.oversubscription)%[3]s", level, ratio, why)
	}
	c.Set(origin, "fabric", value)
	return c, append(assumed, simplified("generated-fabric", "%s; a job takes its duration at its best placement", note))
}

// commonGPU returns the model of which the cluster has most GPUs, or "".
func commonGPU(c *topology.Cluster) (name string) {
	gpus, most := make([]int64, len(c.Models)), int64(0)
	for i := range c.Nodes {
		if n := &c.Nodes[i]; n.Model >= 0 {
			if gpus[n.Model] += n.Allocatable[topology.GPU]; gpus[n.Model] > most {
				name, most = c.Models[n.Model], gpus[n.Model]
			}
		}
	}
	return name
}
