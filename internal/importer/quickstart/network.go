package quickstart

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/workloads"
)

// SetFabricFrom sets each field that the fabric of a file has. Its name is relative to the working directory.
func (c *Changes) SetFabricFrom(name string) {
	overrides, err := file.SetFabricFrom(name)
	c.list = append(c.list, overrides...)
	c.err = cmp.Or(c.err, err)
}

// sets reports whether a field was given, even as null.
func (c *Changes) sets(path string) bool { return c.find(path) != nil }

// Sets reports whether the user has given a whole field, even as null.
func (c *Changes) Sets(path string) bool { return c.sets(path) }

// find returns the last override of a field, or nil.
func (c *Changes) find(path string) *file.Override {
	for i := range slices.Backward(c.list) {
		if c.list[i].Path.String() == path {
			return &c.list[i]
		}
	}
	return nil
}

// isWithinFabric reports whether a change is to a field of a fabric that is not given whole.
func (c *Changes) isWithinFabric(o file.Override) bool {
	return strings.HasPrefix(o.Path.String(), "fabric.") && !c.sets("fabric")
}

// chooseNetwork returns the changes that make the network: the profile and the models that the user left open, the
// user's changes within the fabric, and the racks' ratio and NVLink domains if those are still open. It also returns
// the descriptions of its choices.
func (s *Start) chooseNetwork(given, inFabric *Changes) (c *Changes, assumed notice.List) {
	c, assumed = s.chooseProfile(given)
	hasChosen := c.sets("fabric")
	c.list = append(c.list, inFabric.list...)
	draft, invalid := c.Apply(s.file)
	if invalid != nil || draft.Fabric == nil { // the caller meets the error when it applies the changes
		return c, assumed
	}

	guess := scenario.GuessNetwork(draft, s.Config.Cluster, given.list)
	c.list = append(c.list, guess.Changes...)

	note := "fabric " + draft.Fabric.Profile + guess.Uplinks
	if hasChosen && draft.Workload.Logged == nil {
		note += "; a job takes its duration at its best placement"
	}
	if hasChosen || guess.Uplinks != "" {
		assumed = append(assumed, notice.Assumption("generated-fabric", "%s", note))
	}
	return c, append(assumed, notice.Each("generated-nvlink-domains", notice.Background, guess.Domains)...)
}

// chooseProfile returns the profile and the models that the user left open, and the description of the models.
func (s *Start) chooseProfile(given *Changes) (c *Changes, assumed notice.List) {
	c = &Changes{}
	some := func(is func(workloads.Job) bool) bool {
		for j := range s.Config.NumJobs() {
			if is(s.Config.Job(j)) {
				return true
			}
		}
		return false
	}

	// The processors of an SWF log stand in for GPUs, and train nothing. A user who describes the network still asks for one.
	hasTraffic := s.TraceFormat != "swf" && some(func(j workloads.Job) bool { return j.TotalGPUs() >= 2*topology.Milli })
	needsProfile := slices.ContainsFunc(given.list, given.isWithinFabric) && !given.sets("fabric.profile")
	removesFabric := given.sets("fabric") && s.file.Fabric == nil
	if removesFabric || !hasTraffic && !needsProfile {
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
	profile := scenario.UsualProfile(cluster)
	if named := given.find("fabric.profile"); named != nil {
		profile = named.Value.Node.Value
	} else {
		shipped, _ := fabric.Lookup(profile)
		if _, err := fabric.New(shipped, cluster, nil); err != nil {
			return &Changes{}, notice.List{simplified("no-fabric", "fabric %s does not fit the cluster: %v", profile, err)}
		}
	}
	c.Set(generated, "fabric", file.Inline(profile))
	return c, assumed
}
