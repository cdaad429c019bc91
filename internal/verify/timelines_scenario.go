package verify

import (
	"encoding/json"
	"fmt"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// timelineScenario is the input of a recording. It has the fields that some recording uses, and any other is an error.
type timelineScenario struct {
	ID         string           `json:"id"`
	Group      string           `json:"group"`
	Title      string           `json:"title"`
	Nodes      []timelineNode   `json:"nodes"`
	Kueue      *timelineKueue   `json:"kueue"`
	Jobs       []timelineJob    `json:"jobs"`
	Actions    []timelineAction `json:"actions"`
	Observe    float64          `json:"observe_s"`
	Repeats    int              `json:"reps"`
	Concurrent bool             `json:"concurrent_submit"` // simultaneous jobs are created in parallel
	StopEarly  *bool            `json:"stop_when_finished"`
}

type timelineNode struct {
	Name   string            `json:"name"`
	GPU    int               `json:"gpu"`
	CPU    float64           `json:"cpu"`
	MemGi  float64           `json:"mem_gi"`
	Labels map[string]string `json:"labels"`
}

type timelineKueue struct {
	Config     timelineConfig     `json:"config"`
	Flavors    []timelineFlavor   `json:"flavors"`
	Queues     []timelineQueue    `json:"queues"`
	Topologies []timelineTopology `json:"topologies"`
}

// timelineConfig is the part of Kueue's Configuration that a scenario sets.
type timelineConfig struct {
	PodsReady *struct {
		Timeout   string                 `json:"timeout"`
		Recovery  string                 `json:"recoveryTimeout"`
		Block     *bool                  `json:"blockAdmission"`
		Requeuing file.RequeuingStrategy `json:"requeuingStrategy"`
	} `json:"waitForPodsReady"`
	Fair *struct {
		Strategies []string `json:"preemptionStrategies"`
	} `json:"fairSharing"`
}

type timelineFlavor struct {
	Name     string `json:"name"`
	Topology string `json:"topologyName"`
}

type timelineTopology struct {
	Name   string   `json:"name"`
	Levels []string `json:"levels"`
}

type timelineQueue struct {
	Name       string                   `json:"name"`
	Quota      map[string]timelineQuota `json:"quota"` // by flavor
	Strategy   string                   `json:"strategy"`
	Cohort     string                   `json:"cohort"`
	Preemption *file.Preemption         `json:"preemption"`
}

type timelineQuota struct {
	GPU float64 `json:"gpu"`
}

type timelineJob struct {
	Name        string            `json:"name"`
	Pods        int32             `json:"pods"`
	GPUs        float64           `json:"gpus_per_pod"`
	CPU         float64           `json:"cpu"`
	MemGi       float64           `json:"mem_gi"`
	Submit      float64           `json:"submit_s"`
	Duration    float64           `json:"duration_s"` // 0: never ends
	StartDelay  *float64          `json:"start_delay_s"`
	Termination *float64          `json:"term_s"`
	Tolerate    *float64          `json:"tolerate_s"`
	Queue       string            `json:"queue"`
	Priority    int32             `json:"priority"`     // of the Workload
	PodPriority int32             `json:"pod_priority"` // of the pods, to kube-scheduler
	MinPods     int32             `json:"min_pods"`
	Replacement string            `json:"pod_replacement"` // does not affect quota release
	Stagger     float64           `json:"stagger_s"`       // between the ends of its pods
	Spread      []timelineSpread  `json:"topologySpreadConstraints"`
	Scheduler   string            `json:"schedulerName"`
	Selector    map[string]string `json:"nodeSelector"`
	Topology    map[string]string `json:"topology"` // annotations
	Affinity    timelineAffinity  `json:"affinity"`
}

type timelineSpread struct {
	timelineTerm
	MaxSkew           int32  `json:"maxSkew"`
	WhenUnsatisfiable string `json:"whenUnsatisfiable"`
}

type timelineAffinity struct {
	Pod struct {
		Required []timelineTerm `json:"requiredDuringSchedulingIgnoredDuringExecution"`
	} `json:"podAffinity"`
}

type timelineTerm struct {
	Selector struct {
		MatchLabels map[string]string `json:"matchLabels"`
	} `json:"labelSelector"`
	Key string `json:"topologyKey"`
}

// timelineAction is an intervention during a run. Job with Index or Node selects a pod.
type timelineAction struct {
	At    float64       `json:"at_s"`
	Do    string        `json:"do"`
	Spec  *timelineNode `json:"spec"`
	Node  string        `json:"node"`
	Job   string        `json:"job"`
	Index *int32        `json:"index"`
	Value *bool         `json:"value"`
}

func readTimeline(raw json.RawMessage) (*timelineScenario, error) {
	s := &timelineScenario{}
	if err := decodeStrictly(raw, s); err != nil {
		return nil, fmt.Errorf("scenario: %w", err)
	}
	return s, nil
}
