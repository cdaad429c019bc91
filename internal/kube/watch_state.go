package kube

import (
	"cmp"
	"strconv"
	"time"

	"github.com/gangplan/gangplan/internal/base/labels"
)

// PodState is the state of a pod in a watch event.
type PodState struct {
	Node  string    // empty until bound
	Phase string    // Pending, Running, Succeeded, Failed
	Ended time.Time // exit of the last container, to the second; zero if none exited
	Rank  int32     // its index among the pods of its Job, or -1
	Job   string    // the name of its batch Job, or ""
	Group string    // the name of its Kueue pod group, or ""
}

// JobState is the state of a batch Job in a watch event.
type JobState struct {
	Suspended   bool
	Parallelism int32 // pods at a time
	Completions int32 // total pods; 0 means Parallelism
	Queue       string
	Active      int32
	Started     time.Time // zero until started
}

// WorkloadState is the state of a Kueue Workload in a watch event.
type WorkloadState struct {
	Pods        []int32 // requested count per PodSet
	Active      bool
	Assignments []Assignment // per PodSet, while quota is reserved
	Requeues    int32        // status.requeueState.count
	RequeueAt   time.Time    // zero outside backoff
}

// Assignment is the admission of one PodSet.
type Assignment struct {
	Pods  int32
	Hosts []Host // nil unless a topology assignment reaches the host level
}

// Host is a number of pods on a host.
type Host struct {
	Name string
	Pods int32
}

// NodeState is the state of a node in a watch event.
type NodeState struct {
	Allocatable Amounts
}

// The labels that identify a pod's owner and index.
const (
	jobLabel    = "batch.kubernetes.io/job-name"
	jobLabelOld = "job-name"
	indexLabel  = "batch.kubernetes.io/job-completion-index" // an annotation, and since 1.28 also a label
	groupLabel  = "kueue.x-k8s.io/pod-group-name"
	groupIndex  = "kueue.x-k8s.io/pod-group-pod-index"
)

type podJSON struct {
	Metadata Metadata `yaml:"metadata"`
	Spec     struct {
		NodeName string `yaml:"nodeName"`
	} `yaml:"spec"`
	Status struct {
		Phase             string      `yaml:"phase"`
		Conditions        []Condition `yaml:"conditions"`
		ContainerStatuses []struct {
			State struct {
				Terminated struct {
					FinishedAt string `yaml:"finishedAt" is:"time"`
				} `yaml:"terminated"`
			} `yaml:"state"`
		} `yaml:"containerStatuses"`
	} `yaml:"status"`
}

func readPod(s sighting) error {
	var o podJSON
	if err := s.decode(&o, &o.Metadata, &o.Status.Conditions); err != nil {
		return err
	}
	s.Pod = &PodState{Node: o.Spec.NodeName, Phase: o.Status.Phase, Rank: s.rank(), Job: cmp.Or(s.Labels[jobLabel], s.Labels[jobLabelOld]), Group: s.Labels[groupLabel]}
	for _, c := range o.Status.ContainerStatuses {
		s.Pod.Ended = later(s.Pod.Ended, parseTime(c.State.Terminated.FinishedAt))
	}
	return nil
}

// rank returns a pod's index, -1 if it has none.
func (s *WatchEvent) rank() int32 {
	for _, text := range []string{s.Labels[indexLabel], s.Annotations[indexLabel], s.Labels[groupIndex]} {
		if n, err := strconv.ParseInt(text, 10, 32); err == nil && n >= 0 {
			return int32(n)
		}
	}
	return -1
}

func readJob(s sighting) error {
	var o struct {
		Metadata Metadata `yaml:"metadata"`
		Spec     struct {
			Suspend     bool   `yaml:"suspend"`
			Parallelism *int32 `yaml:"parallelism"`
			Completions *int32 `yaml:"completions"`
		} `yaml:"spec"`
		Status struct {
			Active     int32       `yaml:"active"`
			StartTime  string      `yaml:"startTime" is:"time"`
			Conditions []Condition `yaml:"conditions"`
		} `yaml:"status"`
	}
	if err := s.decode(&o, &o.Metadata, &o.Status.Conditions); err != nil {
		return err
	}
	s.Job = &JobState{Suspended: o.Spec.Suspend, Parallelism: int32(orOne(o.Spec.Parallelism)), Active: o.Status.Active, Queue: s.Labels[queueLabel]}
	if o.Spec.Completions != nil {
		s.Job.Completions = *o.Spec.Completions
	}
	s.Job.Started = parseTime(o.Status.StartTime)
	return nil
}

// podSetAssignment is a PodSetAssignment. v1beta1 lists domains; v1beta2 compresses them into slices.
type podSetAssignment struct {
	Count              *int32 `yaml:"count"`
	TopologyAssignment *struct {
		Levels  []string `yaml:"levels"`
		Domains []struct {
			Values []string `yaml:"values"`
			Count  int32    `yaml:"count"`
		} `yaml:"domains"`
		Slices []topologySlice `yaml:"slices"`
	} `yaml:"topologyAssignment"`
}

type topologySlice struct {
	DomainCount    int32 `yaml:"domainCount"`
	ValuesPerLevel []struct {
		Prefix         string   `yaml:"prefix"`
		Suffix         string   `yaml:"suffix"`
		Roots          []string `yaml:"roots"`
		UniversalValue *string  `yaml:"universalValue"`
	} `yaml:"valuesPerLevel"`
	PodCounts         []int32 `yaml:"podCounts"`
	UniversalPodCount *int32  `yaml:"universalPodCount"`
}

type workloadJSON struct {
	Metadata Metadata `yaml:"metadata"`
	Spec     struct {
		Active  *bool `yaml:"active"`
		PodSets []struct {
			Count *int32 `yaml:"count"`
		} `yaml:"podSets"`
	} `yaml:"spec"`
	Status struct {
		Conditions []Condition `yaml:"conditions"`
		Admission  *struct {
			PodSetAssignments []podSetAssignment `yaml:"podSetAssignments"`
		} `yaml:"admission"`
		RequeueState *struct {
			Count     int32  `yaml:"count"`
			RequeueAt string `yaml:"requeueAt" is:"time"`
		} `yaml:"requeueState"`
	} `yaml:"status"`
}

func readWorkload(s sighting) error {
	var o workloadJSON
	if err := s.decode(&o, &o.Metadata, &o.Status.Conditions); err != nil {
		return err
	}
	s.Workload = &WorkloadState{Active: o.Spec.Active == nil || *o.Spec.Active}
	for _, set := range o.Spec.PodSets {
		s.Workload.Pods = append(s.Workload.Pods, int32(orOne(set.Count)))
	}
	if a := o.Status.Admission; a != nil {
		if err := s.assignments(a.PodSetAssignments); err != nil {
			return err
		}
	}
	if r := o.Status.RequeueState; r != nil {
		s.Workload.Requeues, s.Workload.RequeueAt = r.Count, parseTime(r.RequeueAt)
	}
	return nil
}

func (s sighting) assignments(list []podSetAssignment) error {
	for i := range list {
		var a Assignment
		switch {
		case list[i].Count != nil:
			a.Pods = *list[i].Count
		case i < len(s.Workload.Pods):
			a.Pods = s.Workload.Pods[i]
		}
		if t := list[i].TopologyAssignment; t != nil && len(t.Levels) > 0 && t.Levels[len(t.Levels)-1] == hostname {
			for _, d := range t.Domains {
				if len(d.Values) == 0 {
					return s.object.Fail(nil, "topologyAssignment.domains: a domain has no values")
				}
				a.Hosts = append(a.Hosts, Host{d.Values[len(d.Values)-1], d.Count})
			}
			for j := range t.Slices {
				hosts, ok := t.Slices[j].hosts()
				if !ok {
					return s.object.Fail(nil, "topologyAssignment.slices[%d]: not as many values or pod counts as its domainCount, %d", j, t.Slices[j].DomainCount)
				}
				a.Hosts = append(a.Hosts, hosts...)
			}
		}
		s.Workload.Assignments = append(s.Workload.Assignments, a)
	}
	return nil
}

// hosts expands a slice and reports whether it matches its domainCount. A universal value can name
// only one host.
func (t *topologySlice) hosts() (hosts []Host, ok bool) {
	n := int(t.DomainCount)
	if len(t.ValuesPerLevel) == 0 || t.UniversalPodCount == nil && len(t.PodCounts) != n {
		return nil, false
	}
	names := &t.ValuesPerLevel[len(t.ValuesPerLevel)-1]
	if names.UniversalValue == nil && len(names.Roots) != n || names.UniversalValue != nil && n != 1 {
		return nil, false
	}
	for i := range n {
		var h Host
		if names.UniversalValue != nil {
			h.Name = *names.UniversalValue
		} else {
			h.Name = names.Prefix + names.Roots[i] + names.Suffix
		}
		if t.UniversalPodCount != nil {
			h.Pods = *t.UniversalPodCount
		} else {
			h.Pods = t.PodCounts[i]
		}
		hosts = append(hosts, h)
	}
	return hosts, true
}

func readNode(s sighting) error {
	var o struct {
		Metadata Metadata `yaml:"metadata"`
		Status   struct {
			Allocatable map[string]string `yaml:"allocatable"`
			Conditions  []Condition       `yaml:"conditions"`
		} `yaml:"status"`
	}
	if err := s.decode(&o, &o.Metadata, &o.Status.Conditions); err != nil {
		return err
	}
	s.Node = &NodeState{Allocatable: Amounts{}}
	for _, name := range sortedKeys(o.Status.Allocatable) {
		if labels.IsGPU(name) {
			s.Node.Allocatable[name] = o.Status.Allocatable[name]
		}
	}
	return nil
}

// GPUs returns the GPUs that a node offers, in thousandths.
func (n *NodeState) GPUs() int64 {
	return n.Allocatable.gpus()
}
