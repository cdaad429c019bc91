package quickstart

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/workloads"
)

// rackOversubscription is assumed for a cluster of several racks.
const rackOversubscription = 4

// sets reports whether a field was given, even as null.
func (c *Changes) sets(path string) bool { return c.find(path) != nil }

// find returns the last override of a field, or nil.
func (c *Changes) find(path string) *file.Override {
	for i := range slices.Backward(c.list) {
		if c.list[i].Path.String() == path {
			return &c.list[i]
		}
	}
	return nil
}

// statesUplink reports whether the changes give the capacity of a level's uplinks, which a default would contradict.
func (c *Changes) statesUplink(level string) bool {
	uplink := decode.At("fabric", "levels", level)
	return slices.ContainsFunc([]decode.Path{uplink[:2], uplink, uplink.To("oversubscription")},
		func(p decode.Path) bool { return c.sets(p.String()) })
}

// isWithinFabric reports whether a change is to a field of a fabric that is not given whole.
func (c *Changes) isWithinFabric(o file.Override) bool {
	return strings.HasPrefix(o.Path.String(), "fabric.") && !c.sets("fabric")
}

// chooseNetwork returns the fabric and the models that the user left open, and their descriptions.
func (s *Start) chooseNetwork(given *Changes) (c *Changes, assumed notice.List) {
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
		c.Set(generated, "workload.models", "llm")
		assumed = append(assumed, notice.Assumption("generated-models", guessedModels))
	}
	cluster := s.Config.Cluster
	if s.file.Fabric != nil {
		return c, assumed
	}
	profile := training.ProfileFor(commonGPU(cluster))
	if named := given.find("fabric.profile"); named != nil {
		profile = named.Value.Node.Value
	} else {
		shipped, _ := fabric.Lookup(profile)
		if _, err := fabric.New(shipped, cluster, nil); err != nil {
			return &Changes{}, notice.List{simplified("no-fabric", "fabric %s does not fit the cluster: %v", profile, err)}
		}
	}
	value, note := file.Inline(profile), "fabric "+profile
	rack := cluster.HostLevel() - 1
	hasRacks := rack >= 0 && cluster.LevelStart[rack+1]-cluster.LevelStart[rack] > 1
	if hasRacks && !given.statesUplink(cluster.Levels[rack]) {
		level := cluster.Levels[rack]
		value = fmt.Sprintf("{profile: %s, levels: {%s: {oversubscription: %d}}}", value, strconv.Quote(level), rackOversubscription)
		note += fmt.Sprintf(" with %s uplinks at %d:1 (fabric.levels.%[1]s.oversubscription)", level, rackOversubscription)
	}
	c.Set(generated, "fabric", value)
	if s.file.Workload.Logged == nil {
		note += "; a job takes its duration at its best placement"
	}
	return c, append(assumed, notice.Assumption("generated-fabric", "%s", note))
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
