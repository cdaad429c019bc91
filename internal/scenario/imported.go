package scenario

import (
	"io"
	"maps"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// OutsideKueue is the queue, without quota, of an imported cluster's objects that name no queue.
// No Kubernetes object can have this name.
const OutsideKueue = "(outside Kueue)"

// localQueueOf applies Kueue's meaning of a queue name: the LocalQueue in the job's namespace, by
// default the one called default.
func (c *jobChecker) localQueueOf(j *workloads.Job) string {
	switch {
	case j.Namespace == "" || c.r.Queues == nil:
	case c.queues[j.Namespace+"/"+j.Queue]:
		return j.Namespace + "/" + j.Queue
	case j.Queue != "" || !c.r.File.Cluster.Imported:
	case c.queues[j.Namespace+"/default"]:
		return j.Namespace + "/default"
	default:
		if !c.queues[OutsideKueue] {
			c.queues[OutsideKueue] = true
			c.r.out.Config.Queues = append(c.r.out.Config.Queues, quota.Queue{Name: OutsideKueue, Groups: []quota.Group{}})
			c.r.warn("outside-kueue", "jobs that name no queue, such as %s, run outside Kueue and need no quota", c.jobs.Job(c.first).ID)
		}
		return OutsideKueue
	}
	return j.Queue
}

// NameNVIDIA makes explicit that the unnamed GPUs of Kubernetes objects are nvidia.com/gpu. That
// matters only in a scenario whose resources.gpu is another resource.
func NameNVIDIA(jobs []workloads.Job) {
	for i := range jobs {
		for k := range jobs[i].PodSets {
			s := &jobs[i].PodSets[k]
			n := s.Request[topology.GPU] / topology.Milli
			for name, amount := range s.Extended {
				if isWholeGPU(name) {
					n -= amount
				}
			}
			if n > 0 {
				named := map[string]int64{topology.GPU.String(): n}
				maps.Copy(named, s.Extended)
				s.Extended = named
			}
		}
	}
}

// readObjects reads cluster.objects for the trace.
func (r *resolver) readObjects() {
	if name, p := r.File.Cluster.Objects, decode.At("cluster", "objects"); name != "" {
		r.input(p, name, "", func(_ string, in io.Reader) {
			text, err := io.ReadAll(limits.InputBytes.Reader(in))
			if r.objects = string(text); err != nil {
				r.fail(p, "%v", err)
			}
		})
	}
}

// addLabelSet adds shared labels to a node's own. problem is empty on success.
func (r *resolver) addLabelSet(node *topology.Node, name string) (problem string) {
	if name == "" {
		return ""
	}
	shared, ok := r.File.Cluster.LabelSets[name]
	if !ok {
		return decode.Quote(name) + ": expected a name of cluster.labelSets" + text.Hint(name, sortedKeys(r.File.Cluster.LabelSets))
	}
	labels := maps.Clone(shared)
	maps.Copy(labels, node.Labels)
	node.Labels = labels
	return ""
}

func (r *resolver) stopped(p decode.Path, policy string) bool {
	return enum(r, p.To("stopPolicy"), policy, []string{"None", "Hold", "HoldAndDrain"}, false, true, true)
}
