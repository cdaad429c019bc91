package traces

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A slot is the index of a field in jobFields followed by podFields.

// slotNames maps slots to names, and slots maps names to slots.
var slotNames, slots = nameSlots()

// firstPodSlot is the slot of podFields[0].
var firstPodSlot = len(jobFields)

func nameSlots() (names []string, slots map[string]int) {
	slots = map[string]int{}
	for _, f := range jobFields {
		names = append(names, f.name)
	}
	for _, f := range podFields {
		names = append(names, f.name)
	}
	for i, name := range names {
		slots[name] = i
	}
	return names, slots
}

// formAt returns the form of a slot's values.
func formAt(slot int) form {
	if slot < firstPodSlot {
		return jobFields[slot].form
	}
	return podFields[slot-firstPodSlot].form
}

// draft is a partially read job.
type draft struct {
	job   job
	pod   podSet   // the PodSet being read
	sets  []podSet // completed PodSets
	seen  slotSet  // the slots with a value
	short string   // the text of shortForm
}

// slotSet has a bit for each of up to 128 jobFields and 64 podFields.
type slotSet struct {
	job [2]uint64
	pod uint64
}

func (s *slotSet) add(slot int) {
	if slot < firstPodSlot {
		s.job[slot/64] |= 1 << (slot % 64)
	} else {
		s.pod |= 1 << (slot - firstPodSlot)
	}
}

func (s *slotSet) has(slot int) bool {
	if slot < firstPodSlot {
		return s.job[slot/64]&(1<<(slot%64)) != 0
	}
	return s.pod&(1<<(slot-firstPodSlot)) != 0
}

func newDraft(row int64) draft {
	return draft{job: workloads.NewJob("", row), pod: emptyPodSet()}
}

func emptyPodSet() podSet {
	return podSet{Name: workloads.WorkersPodSet, Request: topology.Resources{topology.Pods: 1}}
}

func (d *draft) has(name string) bool { return d.seen.has(slots[name]) }

// put sets a field from its text, which must not be empty. The error is a *fieldError.
func (d *draft) put(c *context, slot int, s string) error {
	d.seen.add(slot)
	var err error
	if slot == shortFormSlot {
		d.short = s
	} else if slot < firstPodSlot {
		err = jobFields[slot].set(c, &d.job, s)
	} else {
		err = podFields[slot-firstPodSlot].set(c, &d.pod, s)
	}
	if err != nil {
		return &fieldError{slotNames[slot], err.Error()}
	}
	return nil
}

// closePodSet completes the current PodSet and starts a new one. The error is a *fieldError.
func (d *draft) closePodSet() error {
	for _, name := range []string{"pods", "gpus_per_pod"} {
		if !d.has(name) {
			return &fieldError{name, "missing"}
		}
	}
	d.sets = append(d.sets, d.pod)
	d.pod = emptyPodSet()
	d.seen.pod = 0
	return nil
}

var gpusSlot, gpusPerPodSlot = slots["gpus"], slots["gpus_per_pod"]

// finish completes and validates the job. The error is a *fieldError.
func (d *draft) finish() error {
	if d.job.ID == "" {
		return &fieldError{"id", "missing"}
	}
	if d.seen.pod != 0 {
		if err := d.closePodSet(); err != nil {
			return err
		}
	}
	hasTotal := d.seen.has(gpusSlot)
	if d.sets == nil && !hasTotal {
		return &fieldError{"gpus", "missing: expected gpus, or pods and gpus_per_pod"}
	}
	if err := d.expandShortForm(); err != nil {
		return err
	}
	d.job.PodSets = d.sets
	if d.job.Conditions.IsZero() {
		d.job.Conditions = nil
	}
	if err := workloads.Validate(&d.job); err != nil {
		return toColumnError(err)
	}
	if total := d.job.TotalGPUs(); d.sets != nil && hasTotal && total != topology.Milli*int64(d.job.GPUs) {
		return &fieldError{"gpus", fmt.Sprintf("%d contradicts the pods, which request %s", d.job.GPUs, devices.format(total))}
	}
	return nil
}

// toColumnError renames the field of a workloads.Validate error to its trace column.
func toColumnError(err error) error {
	e, ok := err.(*workloads.FieldError)
	if !ok {
		return &fieldError{"", err.Error()}
	}
	field := e.Field
	if i := strings.Index(field, ".slices"); i >= 0 {
		field = "slices"
	}
	name := field[strings.LastIndexByte(field, '.')+1:]
	for _, w := range [...]struct{ theirs, ours string }{
		{"count", "pods"}, {"podsets", "pods"}, {"min_count", "min_pods"}, {"name", "podset"}, {"image_bytes", "image_size"},
		{"after", "created_after"}, {"stagger", "stagger_seconds"},
	} {
		if name == w.theirs {
			name = w.ours
		}
	}
	if name == "request" {
		name = requestField(e.Problem)
	}
	return &fieldError{name, e.Problem}
}

// requestField returns the column for the resource that a request error begins with.
func requestField(problem string) string {
	resource, _, _ := strings.Cut(problem, ":")
	switch resource {
	case topology.GPU.String():
		return "gpus_per_pod"
	case topology.CPU.String():
		return "cpus_per_pod"
	case topology.Memory.String():
		return "memory_per_pod"
	}
	return "pods"
}

// jobTexts returns the texts of a job's own fields, by slot.
func jobTexts(j *job) []string {
	texts := make([]string, len(slotNames))
	for i := range jobFields {
		texts[i] = jobFields[i].get(j)
	}
	return texts
}

// writePods fills in the texts of a PodSet's fields, by slot.
func writePods(texts []string, p *podSet) {
	for i := range podFields {
		texts[firstPodSlot+i] = podFields[i].get(p)
	}
}

// checkReadBack returns an error unless parsing texts reproduces the job, so that a writer never
// loses data. texts holds the job's fields, then one slice per PodSet that the first does not
// include.
func checkReadBack(j *job, texts ...[]string) error {
	back, err := readBack(j, texts)
	if err != nil {
		return unwritable(j, err.Error())
	}
	if !reflect.DeepEqual(back, normalize(*j)) {
		return unwritable(j, "the format cannot represent all its fields")
	}
	return nil
}

func readBack(j *job, texts [][]string) (job, error) {
	c := newContext(Options{Model: func(name string) (*workloads.ModelProfile, bool) {
		return j.Model, j.Model != nil && j.Model.Name == name
	}})
	d := newDraft(j.Row)
	for i, set := range texts {
		for slot, s := range set {
			if s == "" {
				continue
			}
			if err := d.put(c, slot, s); err != nil {
				return job{}, err
			}
		}
		if i > 0 {
			if err := d.closePodSet(); err != nil {
				return job{}, err
			}
		}
	}
	err := d.finish()
	return d.job, err
}

func unwritable(j *job, why string) error {
	return fmt.Errorf("job %q (row %d) cannot be written: %s", j.ID, j.Row, why)
}

// normalize normalises equivalent representations of a job.
func normalize(j job) job {
	if j.Startup < 0 {
		j.Startup = workloads.StartupFromTiming
	}
	if len(j.PodSets) == 0 {
		j.PodSets = nil
	}
	if j.Conditions.IsZero() {
		j.Conditions = nil
	}
	for i := range j.PodSets {
		if j.PodSets[i].Models != nil && len(j.PodSets[i].Models) == 0 {
			sets := append([]podSet(nil), j.PodSets...)
			sets[i].Models = nil
			j.PodSets = sets
		}
	}
	return j
}
