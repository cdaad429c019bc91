package traces

import (
	"cmp"
	"strings"
	"unique"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// ofComponents stands for the constraints of a heterogeneous job. Its components may need different nodes, so it is in no
// class with other jobs.
const ofComponents = "(heterogeneous)"

// readPlacement notes the hosts of a record, and the class of one with GPUs. It expands no hostlist, so none can fail a reading.
func (s *sacct) readPlacement(e *entry, tres slurm.TRES) {
	log := slurm.PlacementsOf(s.trace)
	hosts := s.optional(s.nodeList)
	hasRun := !tableread.IsMissing(hosts) && hosts != "None assigned"
	hasGPUs := tres.GPUs > 0 || tres.Shards > 0
	if hasRun {
		log.AddHosts(e.job.Row, hosts, hasGPUs)
	}
	if hasRun && hasGPUs {
		s.addHostUse(e, hosts, tres)
	}
	if tookAnyType := tres.GPUType != "" && e.job.Slurm.GPUType == ""; tookAnyType {
		log.AddGivenType(e.job.Row, tres.GPUType)
	}

	isComponent := strings.Contains(e.job.ID, "+")
	if !hasGPUs && !isComponent {
		return
	}

	constraints := cmp.Or(s.optional(s.constraints), e.options["constraint"])
	if isComponent {
		constraints = ofComponents
	}
	if constraints != "" {
		constraints = unique.Make(constraints).Value() // a copy that the rows share
		if log.Constraints == nil {
			log.Constraints = map[int64]string{}
		}
		log.Constraints[e.job.Row] = constraints
	}

	if hasRun && !isComponent {
		class := slurm.Class{Partition: e.job.Partition, Constraints: constraints, GPUType: e.job.Slurm.GPUType}
		log.Add(slurm.Placement{Class: class, NodeList: hosts, AllocatedType: tres.GPUType})
	}
}

// addHostUse lists a record for a caller that has asked for that. It copies the texts, whose memory the reader reuses.
func (s *sacct) addHostUse(e *entry, hosts string, tres slurm.TRES) {
	uses := *slurm.HostUsesOf(&s.hostOptions)
	if uses == nil {
		return
	}
	*uses = append(*uses, slurm.HostUse{
		NodeList: unique.Make(hosts).Value(),
		GPUType:  unique.Make(tres.GPUType).Value(),
		GPUs:     tres.GPUs,
		Start:    e.job.Submit + e.job.RecordedWait.Or(0),
		Duration: e.job.Duration,
	})
}

// hostOptions keeps the embedded field of Options out of the public API.
type hostOptions = slurm.InOptions
