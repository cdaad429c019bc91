package kube

import (
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/workloads"
)

// An API server that serves PodGroups lets a batch Job ask for a gang. Any other kind also needs a controller that makes the
// PodGroup. Some controllers have that behind a feature gate, and others lack it.

// gangKinds has the kinds of the jobs of several pods.
type gangKinds struct {
	runs         []kindRun
	hasPodGroups map[string]bool // by kind

	shortLastWaves []string // as in Demand
}

// A kindRun stands for some neighbours in Manifests.Jobs that one object has made.
type kindRun struct {
	kind         string // "" for a batch Job
	first, count int
}

// noteKind records the kind of an object, which makes count copies of a job from the index first on.
func (m *Manifests) noteKind(o *Object, j *workloads.Job, first, count int) {
	owner, integration := kindOfOwner(o)
	m.allKinds = append(m.allKinds, kindOfRun{kindRun{owner, first, count}, integration})
	if m.dump.GroupAPIRelease == "" || j.Pods() == 1 {
		return
	}
	kind, hasGroup := o.Kind, len(m.dump.native.of[o.key()]) > 0
	if kind == "Job" && o.APIVersion == "batch/v1" {
		kind = ""
	}
	if owner := controllerOf(o); owner != "" && m.dump.skipsOwnedJobs() { // that controller would have to make the PodGroup
		kind, hasGroup = owner, false
	}
	if m.kinds.hasPodGroups == nil {
		m.kinds.hasPodGroups = map[string]bool{"": true}
	}
	if podsets.InNativeGroup(j) || hasGroup {
		m.kinds.hasPodGroups[kind] = true
	}
	m.kinds.runs = append(m.kinds.runs, kindRun{kind, first, count})
}

// noteLastWave records a Job that must not become a gang. A job that has run keeps its time, and not its completions.
func (m *Manifests) noteLastWave(g *gang, j *workloads.Job) {
	const few = 10
	p := &g.parts[0]
	isShort := len(g.parts) == 1 && p.parallelism > 0 && p.completions%p.parallelism != 0
	if isShort && m.dump.GroupAPIRelease != "" && podsets.LacksGangPolicy(j) && len(m.kinds.shortLastWaves) < few {
		m.kinds.shortLastWaves = append(m.kinds.shortLastWaves, j.ID)
	}
}

// kindsWithoutPodGroups returns Demand.KindsWithoutPodGroups. The jobs must still be in the order of their conversion.
func (m *Manifests) kindsWithoutPodGroups() []string {
	var all, without float64
	kinds := map[string]bool{}
	for _, r := range m.kinds.runs {
		if r.count == 0 {
			continue
		}
		j := &m.Jobs[r.first]
		work := float64(r.count) * float64(j.Work()) * float64(max(1, j.TotalGPUs()))
		all += work
		if !m.kinds.hasPodGroups[r.kind] {
			kinds[r.kind], without = true, without+work
		}
	}
	if 10*without <= all {
		return nil
	}
	return sortedKeys(kinds)
}
