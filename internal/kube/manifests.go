package kube

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/workloads"
)

// Annotations for an object's run time, submission time and pod start-up time, which manifests
// cannot otherwise express. Values are durations such as 1h30m or 2d.
const (
	DurationAnnotation = "gangplan.io/duration"
	SubmitAnnotation   = "gangplan.io/submit"
	StartupAnnotation  = "gangplan.io/startup"
)

// Kueue's labels and annotations for queueing and topology.
const (
	queueLabel    = "kueue.x-k8s.io/queue-name"
	classLabel    = "kueue.x-k8s.io/priority-class"
	minimum       = "kueue.x-k8s.io/job-min-parallelism"
	required      = "kueue.x-k8s.io/podset-required-topology"
	preferred     = "kueue.x-k8s.io/podset-preferred-topology"
	unconstrained = "kueue.x-k8s.io/podset-unconstrained-topology"
	sliceLevel    = "kueue.x-k8s.io/podset-slice-required-topology"
	sliceSize     = "kueue.x-k8s.io/podset-slice-size"
	podSetGroup   = "kueue.x-k8s.io/podset-group-name"
)

// Manifests holds the jobs and budgets converted from a dump's manifests.
type Manifests struct {
	Jobs    []workloads.Job // in the order of submission, then of the files
	Budgets []workloads.Budget

	notes    notice.List
	dump     *Dump
	options  ManifestOptions
	created  []time.Time // per job; zero without a creationTimestamp
	runs     []jobRun    // per job
	neverRan []string    // names of objects
	podless  []string    // names of objects
	replicas int64       // of all controllers so far
	live     bool        // guess unknown durations, and tolerate odd objects
	groups   map[string]*podGroup

	hasOperatorJobs bool // as in Demand
	kinds           gangKinds
	allKinds        []kindOfRun
	foreignUse      map[[2]string]int64 // what the pods that belong to no job request, by namespace and resource
}

// ManifestOptions supplies defaults for Dump.Manifests.
type ManifestOptions struct {
	Duration int64 // default run time in ns; with 0, an object without one is an error
}

// Manifests converts the dump's Pods, batch Jobs, replica controllers, PodDisruptionBudgets and the
// jobs of operators such as JobSet, Kubeflow, KubeRay, Spark and Volcano.
//
// An object is one gang with the PodSets that Kueue would build, and so is a group of pods.
// Replicas are independent, so each is a separate job, endless by default. Levels remain topology
// keys. The error is an *Error.
func (d *Dump) Manifests(o ManifestOptions) (*Manifests, error) {
	m := &Manifests{dump: d, options: o, notes: d.addStandIns()}
	if err := m.convert(); err != nil {
		return nil, err
	}
	d.firstCreated = m.submit()
	d.noteExpiry(false)
	d.notes = notice.Join(m.notes, d.dropForgottenWaits(m.Jobs))
	return m, nil
}

const budgetKind = "PodDisruptionBudget"

// convert converts the manifests whose owners are not among them.
func (m *Manifests) convert() error {
	d := m.dump
	m.groups = map[string]*podGroup{}
	d.Ignored = slices.DeleteFunc(d.Ignored, func(k Kind) bool { return k.Name == budgetKind || makesPods(k) })
	objects := outermost(d.manifests)
	d.manifests = nil
	m.Jobs = slices.Grow(m.Jobs, len(objects))
	m.created = slices.Grow(m.created, len(objects))
	m.runs = slices.Grow(m.runs, len(objects))
	for i, o := range objects {
		objects[i].node = nil // each job takes the memory of its object
		own := o.unpacked()
		if err := m.convertObject(own); err != nil && !(m.live && d.tolerate(own, err)) {
			return err
		}
		own.node = o.node // a pod group keeps its first member
	}
	for _, key := range sortedKeys(m.groups) {
		if group := m.groups[key]; group.job >= 0 {
			if err := m.closeGroup(group); err != nil {
				return err
			}
			m.observeGroup(key, group)
			d.applyNativeGroup(&m.Jobs[group.job], false, key, group.first.key())
			m.noteKind(group.first, &m.Jobs[group.job], group.job, 1)
		}
	}
	m.guess()
	var endless int64
	for i := range m.Jobs {
		if m.Jobs[i].Duration == workloads.MaxTime {
			endless += int64(m.Jobs[i].Pods())
		}
	}
	if endless == 1 {
		m.warn("services", "1 pod of a service never ends")
	} else if endless > 1 {
		m.warn("services", "%d pods of services never end", endless)
	}
	if len(m.neverRan) > 0 {
		m.warn(notice.JobsLeftOut, "jobs that were aborted or deleted before they were seen to run were left out: %s", text.Few(m.neverRan, maxListed))
	}
	if len(m.podless) > 0 {
		m.warn(notice.JobsLeftOut, "objects that are suspended or have no replicas were left out: %s", text.Few(m.podless, maxListed))
	}
	return nil
}

func makesPods(k Kind) bool {
	return slices.ContainsFunc(jobKinds, func(j jobKind) bool { return j.name == k.Name })
}

func (m *Manifests) warn(code notice.Code, format string, args ...any) {
	m.notes.Add(notice.Warning(code, format, args...))
}

func (m *Manifests) convertObject(o *Object) error {
	if o.Kind == budgetKind {
		return m.budget(o)
	}
	if isPlaceholder(o) { // the policy creates its own
		return nil
	}
	g, err := m.readGang(o)
	if err != nil {
		return err
	}
	group, err := m.groupOf(o, &g)
	if err != nil {
		return err
	} else if len(g.parts) == 0 || orOne(g.copies) == 0 {
		m.podless = append(m.podless, o.String())
		return nil
	}
	j, err := m.job(o, &g)
	annotated := j.Duration >= 0
	if err == nil {
		err = m.setWork(o, &g, &j)
	}
	if err == nil && group == nil && !annotated && g.endedWaiting() {
		m.neverRan = append(m.neverRan, o.String())
		return nil
	}
	if err == nil && group != nil {
		group.annotated = group.annotated || annotated
		group.end = later(group.end, g.status.end)
	}
	switch task := g.parts[0].template.Metadata.Annotations[taskGroupName]; {
	case err != nil:
		return err
	case group == nil:
		return m.addCopies(o, &g, j)
	case group.job >= 0:
		m.join(group, &j, task)
		m.created[group.job] = earlier(m.created[group.job], parseTime(g.meta.CreationTimestamp))
		m.runs[group.job].open = m.runs[group.job].open || g.run.open
		m.runs[group.job].doubt = cmp.Or(m.runs[group.job].doubt, g.run.doubt)
	default:
		group.job, group.tasks, j.PlainPods = len(m.Jobs), []string{task}, o.Kind == "Pod"
		m.add(&g, j)
	}
	return nil
}

// finishJob normalises and validates a job that has all its PodSets.
func finishJob(o *Object, j *workloads.Job) error {
	dropSingletonGroups(j.PodSets)
	hoistTerms(j)
	sound := *j
	sound.Submit = 0 // it may not be known yet
	if err := workloads.Validate(&sound); err != nil {
		return o.Fail(specPath, "%v", err)
	}
	return nil
}

// addCopies adds a job, or one for each independent replica.
func (m *Manifests) addCopies(o *Object, g *gang, one workloads.Job) error {
	if err := finishJob(o, &one); err != nil {
		return err
	}
	objects := []string{o.key()}
	for i := range g.parts {
		objects = append(objects, keyOfNamedGroup(o, &g.parts[i].template.Spec))
	}
	m.dump.applyNativeGroup(&one, g.copies != nil, objects...)
	m.noteLastWave(g, &one)
	m.noteKind(o, &one, len(m.Jobs), int(orOne(g.copies)))
	if g.copies == nil {
		m.add(g, one)
		return nil
	}
	m.replicas += int64(*g.copies)
	if err := cmp.Or(limits.Replicas.Check(m.replicas), limits.Jobs.Check(m.replicas),
		limits.Pods.Check(m.replicas)); err != nil {
		return o.Fail(specPath.To("replicas"), "the manifests have %v", err)
	}
	m.Jobs = slices.Grow(m.Jobs, int(*g.copies))
	for i := range int(*g.copies) {
		j := one
		j.ID, j.PodSets = j.ID+"-"+strconv.Itoa(i), slices.Clone(j.PodSets)
		m.add(g, j)
	}
	return nil
}

// submit defaults each submission to the creation time, relative to the earliest, and sorts the
// jobs. It returns that earliest time.
func (m *Manifests) submit() (first time.Time) {
	for _, t := range m.created {
		first = earlier(first, t)
	}
	for i := range m.Jobs {
		if j := &m.Jobs[i]; j.Submit < 0 {
			j.Submit = 0
			if !m.created[i].IsZero() {
				j.Submit = int64(m.created[i].Sub(first))
			}
		}
	}
	slices.SortStableFunc(m.Jobs, func(a, b workloads.Job) int {
		return cmp.Or(cmp.Compare(a.Submit, b.Submit), cmp.Compare(a.Row, b.Row))
	})
	return first
}

// decode decodes an object and returns its first error.
func (m *Manifests) decode(o *Object, into any) error {
	if list := m.dump.decode(o, into); len(list) > 0 {
		return list[0]
	}
	return nil
}

// parseTime parses RFC 3339, or returns the zero time.
func parseTime(text string) time.Time {
	t, _ := time.Parse(time.RFC3339, text)
	return t
}

// annotated returns the duration in an annotation, or -1 if it is absent.
func annotated(o *Object, p Path, meta *Metadata, name string) (int64, error) {
	text, ok := meta.Annotations[name]
	if !ok {
		return -1, nil
	}
	d, err := duration.Parse(text)
	if err != nil {
		return 0, o.Fail(p.To("metadata", "annotations", name), "%q: expected a duration such as 90s or 1h30m", text)
	}
	return d, nil
}

func (m *Manifests) add(g *gang, j workloads.Job) {
	j.Row = int64(len(m.Jobs)) + 1
	m.Jobs = append(m.Jobs, j)
	m.created = append(m.created, parseTime(g.meta.CreationTimestamp))
	m.runs = append(m.runs, g.run)
}

func (m *Manifests) budget(o *Object) error {
	var b Budget
	if err := m.decode(o, &b); err != nil {
		return err
	}
	out := workloads.Budget{Name: b.Metadata.Name, Namespace: cmp.Or(b.Metadata.Namespace, "default")}
	text := b.Spec.MinAvailable
	if b.Spec.MaxUnavailable != "" {
		text, out.UseMax = b.Spec.MaxUnavailable, true
	}
	number, percent := strings.CutSuffix(text, "%")
	n, err := strconv.ParseInt(number, 10, 32)
	if err != nil || n < 0 || percent && n > 100 || b.Spec.MinAvailable != "" && b.Spec.MaxUnavailable != "" {
		return o.Fail(specPath, "expected one of minAvailable and maxUnavailable, a number of pods or a percentage")
	}
	out.N, out.Percent = int32(n), percent
	if b.Spec.Selector != nil {
		if out.Of.Match, err = requirements(o, specPath.To("selector"), b.Spec.Selector); err != nil {
			return err
		}
	}
	m.Budgets = append(m.Budgets, out)
	return nil
}

// annotatedTopology reads the topology request that Kueue takes from a template's annotations.
func annotatedTopology(o *Object, p Path, meta *Metadata) (t workloads.TopologyRequest, err error) {
	a := meta.Annotations
	t.Group = a[podSetGroup]
	switch {
	case a[required] != "":
		t.Mode, t.Level = workloads.TopologyRequired, a[required]
	case a[preferred] != "":
		t.Mode, t.Level = workloads.TopologyPreferred, a[preferred]
	case a[unconstrained] == "true":
		t.Mode = workloads.TopologyUnconstrained
	case a[sliceLevel]+a[sliceLayers] != "":
		t.Mode = workloads.TopologySliceOnly
	}
	if a[sliceLevel] != "" {
		n, bad := strconv.ParseInt(a[sliceSize], 10, 32)
		if bad != nil || n < 1 {
			return t, o.Fail(p.To(sliceSize), "%q: expected a number of pods", a[sliceSize])
		}
		t.Slices[0] = workloads.Slice{Level: a[sliceLevel], Size: int32(n)}
	}
	err = setSliceLayers(o, p, a[sliceLayers], &t)
	return t, err
}
