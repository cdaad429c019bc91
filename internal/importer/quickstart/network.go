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

// Sets reports whether a whole field was given, even as null.
func (c *Changes) Sets(path string) bool { return c.find(path) != nil }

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
	return strings.HasPrefix(o.Path.String(), "fabric.") && !c.Sets("fabric")
}

// chooseNetwork returns the changes that make the network: the profile and the models that the user left open, the
// user's changes within the fabric, and the racks' ratio, NVLink domains and GPU if those are still open. The notes say why
// there is no fabric, or that the instance type has chosen it.
func (s *Start) chooseNetwork(given, inFabric *Changes) (c *Changes, assumed notice.List) {
	c, assumed = s.chooseProfile(given)
	c.list = append(c.list, inFabric.list...)
	draft, invalid := c.Apply(s.file)
	if invalid != nil || draft.Fabric == nil { // the caller meets the error when it applies the changes
		return c, assumed
	}

	c.list = append(c.list, scenario.GuessNetwork(draft, s.Config.Cluster, given.list)...)
	return c, assumed
}

// chooseProfile returns the profile and the models that the user left open, with their facts.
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
	needsProfile := slices.ContainsFunc(given.list, given.isWithinFabric) && !given.Sets("fabric.profile")
	removesFabric := given.Sets("fabric") && s.file.Fabric == nil
	if removesFabric || !hasTraffic && !needsProfile {
		return c, nil
	}

	facts := s.file.Facts
	if w := &s.file.Workload; w.Trace != nil && w.Models == nil && !given.Sets("workload.models") {
		c.Set(generated, "workload.models", "llm")
		facts = facts.With(file.Guess(file.ModelsField, "llm"))
	}

	switch named := given.find("fabric.profile"); {
	case s.file.Fabric != nil:
	case named != nil:
		c.Set(generated, "fabric", file.Inline(named.Value.Node.Value))
	default:
		profile, isGuess := scenario.UsualProfile(s.Config.Cluster)
		shipped, _ := fabric.Lookup(profile)
		if _, err := fabric.New(shipped, s.Config.Cluster, nil); err != nil {
			misfit := notice.Assumption("no-fabric", "fabric %s does not fit the cluster: %v", profile, err)
			return &Changes{}, notice.List{misfit.Weighing(notice.MayChange)}
		}
		c.Set(generated, "fabric", file.Inline(profile))
		if isGuess {
			facts = facts.With(file.Guess(file.ProfileField, profile))
		} else {
			assumed.Add(notice.Assumption(notice.Stated, "the fabric is %s, inferred from the instance type", profile))
			for _, node := range s.Config.Cluster.Nodes {
				if remark := scenario.RemarkOnInstance(node.Labels[scenario.InstanceTypeLabel]); remark != "" {
					assumed.Add(notice.Assumption(notice.Stated, "%s", remark))
					break
				}
			}
		}
	}

	if len(facts) > len(s.file.Facts) {
		c.Set(generated, "facts", file.BlockOrNull(facts))
	}
	return c, assumed
}
