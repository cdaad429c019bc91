package stuck

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// UnknownJob returns the error for a name that is none of those in a dump.
func UnknownJob(name string, known []string) error {
	if len(known) == 0 {
		return fmt.Errorf("no job %q runs or waits in the dump, which shows no such jobs at all", name)
	}
	return fmt.Errorf("no job %q runs or waits in the dump: expected one such as %s", name, text.OneLine(few(known, whole)))
}

// JobNamed finds a job by its own name, or else by that of its Workload, its service or one of its pods. The namespace
// may be left out.
func (r *Report) JobNamed(name string) (*Job, error) {
	isMeant := func(full string) bool {
		return full == name || strings.TrimPrefix(full, "pod ") == name || strings.HasSuffix(full, "/"+name)
	}
	found := lists.Filter(r.Jobs, func(j *Job) bool { return !j.OnlyBooks && isMeant(j.Name) })
	if found == nil {
		found = lists.Filter(r.Jobs, func(j *Job) bool { return slices.ContainsFunc(j.otherNames(), isMeant) })
	}

	nameOf := func(j *Job) string { return j.Name }
	switch names := lists.Distinct(lists.Map(found, nameOf)); len(names) {
	case 0:
		incomplete := lists.Map(slices.Concat(r.Gangs, r.Waits), func(g Gang) string { return g.Name })
		return nil, UnknownJob(name, lists.Distinct(append(incomplete, lists.Map(r.Jobs, nameOf)...)))
	case 1:
		waiting := slices.IndexFunc(found, func(j *Job) bool { return len(j.Waiting) > 0 })
		return found[max(0, waiting)], nil
	default:
		return nil, fmt.Errorf("%q names several jobs: expected one of %s", name, text.OneLine(few(names, whole)))
	}
}

func namespaceOf(job string) string {
	namespace, _, _ := strings.Cut(strings.TrimPrefix(job, "pod "), "/")
	return namespace
}

func (j *Job) otherNames() []string {
	namespace := namespaceOf(j.Name)
	pods := lists.Map(slices.Concat(j.Bound, j.Waiting), func(p Pod) string { return namespace + "/" + p.Name })
	return append(pods, j.Workload, j.Service)
}

// Narrow makes one job the only one that a report of the snapshot names, and returns its entry there. It returns nil
// if the job is neither stuck nor waiting.
func (s *Snapshot) Narrow(r *Report, j *Job) *Gang {
	u := s.usage()
	gangs, waits, _ := u.findings()
	f := lists.Find(append(gangs, waits...), func(f *finding) bool { return f.Name == j.Name })
	if f == nil {
		f = s.unlistedWait(j)
	}
	if f == nil {
		return nil
	}

	g := u.explained(*f, 0)
	isSame := func(other Gang) bool { return other.Name == g.Name }
	if i := slices.IndexFunc(r.Gangs, isSame); i >= 0 {
		g.MayGetNodes = r.Gangs[i].MayGetNodes
		r.Gangs, r.Named = []Gang{g}, nil
		return &r.Gangs[0]
	}
	r.Waits = slices.Insert(slices.DeleteFunc(r.Waits, isSame), 0, g)
	r.Gangs, r.Named = nil, []int{0}
	return &r.Waits[0]
}

// unlistedWait returns a wait that Find leaves out, as it does within the grace, or nil if the job has a node.
func (s *Snapshot) unlistedWait(j *Job) *finding {
	whole := *j
	whole.Needs = max(1, j.Needs)
	missing, isIncomplete := whole.missingPod()
	if !isIncomplete || len(j.Bound) > 0 || j.HasEnded {
		return nil
	}
	return &finding{&whole, s.lackOf(&whole, missing)}
}

// Summary describes a job that is neither stuck nor waiting.
func (j *Job) Summary() string {
	subject := strings.Replace("Job "+j.Name, "Job pod ", "Pod ", 1)
	running := len(lists.Filter(j.Bound, func(p Pod) bool { return p.State == "" }))
	runsWhole := running == len(j.Bound)+len(j.Waiting) && running >= max(1, j.Needs)
	if runsWhole && !j.HasEnded {
		return text.OneLine(subject + " is running.")
	}
	return text.OneLine(fmt.Sprintf("%s does not count as stuck or waiting. The dump has %d of its %s running, and %d without a node.",
		subject, running, text.Count(len(j.Bound)+len(j.Waiting), "pod"), len(j.Waiting)))
}
