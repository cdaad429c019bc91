package verify

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// timelineScenario is the input of a recording. Unknown fields are errors.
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
	Name          string            `json:"name"`
	GPU           int               `json:"gpu"`
	CPU           float64           `json:"cpu"`
	MemGi         float64           `json:"mem_gi"`
	Labels        map[string]string `json:"labels"`
	Taints        []file.Taint      `json:"taints"`
	Unschedulable bool              `json:"unschedulable"`
}

type timelineKueue struct {
	Config     timelineConfig     `json:"config"`
	Flavors    []timelineFlavor   `json:"flavors"`
	Queues     []timelineQueue    `json:"queues"`
	Cohorts    []timelineCohort   `json:"cohorts"`
	Topologies []timelineTopology `json:"topologies"`
}

// timelineConfig is the part of Kueue's Configuration that a scenario sets.
type timelineConfig struct {
	PodsReady *struct {
		Enable    *bool  `json:"enable"`
		Timeout   string `json:"timeout"`
		Recovery  string `json:"recoveryTimeout"`
		Block     *bool  `json:"blockAdmission"`
		Requeuing struct {
			Timestamp string `json:"timestamp"`
			Base      *int64 `json:"backoffBaseSeconds"`
			Max       *int64 `json:"backoffMaxSeconds"`
			Limit     *int32 `json:"backoffLimitCount"`
		} `json:"requeuingStrategy"`
	} `json:"waitForPodsReady"`
	Fair *struct {
		Enable     *bool    `json:"enable"`
		Strategies []string `json:"preemptionStrategies"`
	} `json:"fairSharing"`
	Gates map[string]bool `json:"featureGates"`
}

type timelineFlavor struct {
	Name       string            `json:"name"`
	Topology   string            `json:"topologyName"`
	NodeLabels map[string]string `json:"nodeLabels"`
}

type timelineTopology struct {
	Name   string   `json:"name"`
	Levels []string `json:"levels"`
}

type timelineQueue struct {
	Name         string                   `json:"name"`
	Quota        map[string]timelineQuota `json:"quota"` // by flavor
	Strategy     string                   `json:"strategy"`
	Cohort       string                   `json:"cohort"`
	Preemption   *timelinePreemption      `json:"preemption"`
	FairWeight   *float64                 `json:"fairWeight"`
	Borrowing    *timelineLimit           `json:"borrowingLimit"`
	Lending      *timelineLimit           `json:"lendingLimit"`
	FairSharing  *timelineWeight          `json:"fairSharing"`
	Fungibility  *file.FlavorFungibility  `json:"flavorFungibility"`
	QueueingName string                   `json:"queueingStrategy"`
}

type timelineWeight struct {
	Weight *float64 `json:"weight"`
}

type timelineCohort struct {
	Name        string                   `json:"name"`
	Parent      string                   `json:"parent"`
	Quota       map[string]timelineQuota `json:"quota"`
	FairWeight  *float64                 `json:"fairWeight"`
	FairSharing *timelineWeight          `json:"fairSharing"`
}

type timelinePreemption struct {
	Within  string `json:"withinClusterQueue"`
	Reclaim string `json:"reclaimWithinCohort"`
	Borrow  *struct {
		Policy    string `json:"policy"`
		Threshold *int64 `json:"maxPriorityThreshold"`
	} `json:"borrowWithinCohort"`
}

// timelineQuota is the quota of one flavor.
type timelineQuota struct {
	GPU       *timelineLimit `json:"gpu"`
	Borrowing *timelineLimit `json:"borrowingLimit"`
	Lending   *timelineLimit `json:"lendingLimit"`
}

// timelineLimit is a GPU quota: a number, {"gpu": n}, or an object with limits.
type timelineLimit struct{ nominal, borrowing, lending *float64 }

func (l *timelineLimit) UnmarshalJSON(b []byte) error {
	if err := json.Unmarshal(b, &l.nominal); err == nil {
		return nil
	}
	var of struct {
		GPU       *float64 `json:"gpu"`
		Nominal   *float64 `json:"nominal"`
		Quota     *float64 `json:"nominalQuota"`
		Borrowing *float64 `json:"borrowingLimit"`
		Lending   *float64 `json:"lendingLimit"`
	}
	if err := strictJSON(b, &of); err != nil {
		return err
	}
	l.nominal = cmp.Or(of.Quota, of.Nominal, of.GPU, l.nominal)
	l.borrowing, l.lending = of.Borrowing, of.Lending
	return nil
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
	Completions int32             `json:"completions"`
	Replacement string            `json:"podReplacementPolicy"` // does not affect quota release
	ReplaceWhen string            `json:"pod_replacement_policy"`
	ReplacePods string            `json:"pod_replacement"`
	Stagger     float64           `json:"stagger_s"` // between the ends of its pods
	Spread      []timelineSpread  `json:"topologySpreadConstraints"`
	Scheduler   string            `json:"schedulerName"`
	Selector    map[string]string `json:"nodeSelector"`
	Topology    map[string]any    `json:"topology"` // annotations
	Affinity    *timelineAffinity `json:"affinity"`
}

type timelineSpread struct {
	timelineTerm
	MaxSkew           int32  `json:"maxSkew"`
	MinDomains        int32  `json:"minDomains"`
	WhenUnsatisfiable string `json:"whenUnsatisfiable"`
}

type timelineAffinity struct {
	Pod  *timelineTerms `json:"podAffinity"`
	Anti *timelineTerms `json:"podAntiAffinity"`
}

type timelineTerms struct {
	Required  []timelineTerm `json:"requiredDuringSchedulingIgnoredDuringExecution"`
	Preferred []struct {
		Weight int32        `json:"weight"`
		Term   timelineTerm `json:"podAffinityTerm"`
	} `json:"preferredDuringSchedulingIgnoredDuringExecution"`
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
	Name  string        `json:"name"`
	Job   string        `json:"job"`
	Index *int32        `json:"index"`
	Value *bool         `json:"value"`
}

// strictJSON decodes JSON and rejects unknown fields.
func strictJSON(b []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return fmt.Errorf("scenario: %w", err)
	}
	return nil
}
