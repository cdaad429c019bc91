package workload

import (
	"io"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/stage"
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
	case j.Namespace == "" || !c.tree.Listed:
	case c.queues[j.Namespace+"/"+j.Queue]:
		return j.Namespace + "/" + j.Queue
	case j.Queue != "" || !c.spec.Cluster.Imported:
	case c.queues[j.Namespace+"/default"]:
		return j.Namespace + "/default"
	default:
		if !c.queues[OutsideKueue] {
			c.queues[OutsideKueue] = true
			c.tree.Queues = append(slices.Clip(c.tree.Queues), quota.Queue{Name: OutsideKueue, Groups: []quota.Group{}})
			c.report.Warn("outside-kueue", "jobs that name no queue, such as %s, run outside Kueue and need no quota", c.jobs.Job(c.first).ID)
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
				if clusters.IsWholeGPU(name) {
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

// readObjects returns the text of the file that cluster.objects names, if it names one.
func readObjects(name string, files *stage.Files, r *stage.Report) (objects string) {
	if name == "" {
		return ""
	}
	p := decode.At("cluster", "objects")
	files.Read(p, name, "", func(_ string, in io.Reader) {
		text, err := io.ReadAll(limits.InputBytes.Reader(in))
		if err != nil {
			r.Fail(p, "%v", err)
		}
		objects = string(text)
	}, r)
	return objects
}
