package kube

import (
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/workloads"
)

// Kueue manages a job only if its Configuration lists the job's kind under integrations.frameworks.

// JobIntegration is the integration for batch Jobs. It is the only one of a Configuration that lists none.
const JobIntegration = "batch/job"

// integratedKinds are those of the table of kinds that Kueue names by their group and kind, as in kubeflow.org/pytorchjob.
var integratedKinds = strings.Fields(`JobSet PyTorchJob TFJob XGBoostJob PaddleJob JAXJob MPIJob TrainJob RayCluster RayJob RayService
	SparkApplication LeaderWorkerSet AppWrapper`)

// integrationOf returns the name of Kueue's integration for an object, or "" if Kueue has none.
func integrationOf(o *Object) string {
	switch kind := strings.ToLower(o.Kind); {
	case o.group() == "batch":
		return JobIntegration
	case kind == "pod", o.group() == "apps" && (kind == "deployment" || kind == "statefulset"):
		return kind
	case o.Kind == "MPIJob" && o.APIVersion != "kubeflow.org/v2beta1": // the training operator's own MPIJob has no integration
		return ""
	case slices.Contains(integratedKinds, o.Kind) && kindIn(jobKinds, o) != nil:
		return o.group() + "/" + kind
	}
	return ""
}

// AdmitsWhole reports whether an integration is for jobs that end, and that Kueue suspends without touching their pods. The others
// are for services, or make Kueue hold single pods, so that a namespace would depend on Kueue for every pod.
func AdmitsWhole(integration string) bool {
	_, kind, _ := strings.Cut(integration, "/")
	return slices.Contains([]string{"job", "jobset", "pytorchjob", "tfjob", "xgboostjob", "paddlejob", "jaxjob", "mpijob", "trainjob", "rayjob"}, kind)
}

// kindOfOwner returns the kind and the integration that a job needs. A Job of an absent JobSet needs the integration of the JobSet,
// or Kueue would admit the Jobs of that JobSet one by one.
func kindOfOwner(o *Object) (kind, integration string) {
	if controllerOf(o) == "JobSet" {
		return "JobSet", "jobset.x-k8s.io/jobset"
	}
	return o.Kind, integrationOf(o)
}

// KindOfJobs describes the jobs with GPUs that are objects of one kind.
type KindOfJobs struct {
	Kind        string
	Integration string // "" if Kueue has none
	Namespaces  []string
	Percent     int // of the GPU time of all jobs that end
}

// A kindOfRun stands for some neighbours in Manifests.Jobs that one object has made.
type kindOfRun struct {
	kindRun
	integration string
}

// kindsOfJobs returns Demand.Kinds. The jobs must still be in the order of their conversion.
func (m *Manifests) kindsOfJobs() (kinds []KindOfJobs) {
	withGPUs := lists.Filter(m.allKinds, func(r kindOfRun) bool { return r.count > 0 && neededGPUs(m.Jobs[r.first].PodSets) > 0 })
	workOf := func(runs []kindOfRun) (work float64) {
		for _, r := range runs {
			if j := &m.Jobs[r.first]; j.Duration < workloads.MaxTime {
				work += float64(float64(r.count) * float64(j.Duration) * float64(neededGPUs(j.PodSets)))
			}
		}
		return work
	}

	all := max(1, workOf(withGPUs))
	for _, runs := range lists.GroupBy(withGPUs, func(r kindOfRun) string { return r.kind + " " + r.integration }) {
		namespaces := map[string]bool{}
		for _, r := range runs {
			namespaces[m.Jobs[r.first].Namespace] = true
		}
		kinds = append(kinds, KindOfJobs{Kind: decode.Printable(runs[0].kind), Integration: runs[0].integration,
			Namespaces: slices.Sorted(maps.Keys(namespaces)), Percent: int(math.Round(100 * workOf(runs) / all))})
	}
	slices.SortFunc(kinds, func(a, b KindOfJobs) int { return strings.Compare(a.Kind+" "+a.Integration, b.Kind+" "+b.Integration) })
	return kinds
}

// Frameworks returns the integrations that a Configuration turns on.
func (c *Configuration) Frameworks() []string {
	if c.Integrations == nil || c.Integrations.Frameworks == nil {
		return []string{JobIntegration}
	}
	return c.Integrations.Frameworks
}
