package slurm

import (
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	format "github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/scenario/slurm"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// importedLog is the output of sacct, as a scenario has read it.
type importedLog struct {
	paths    []string
	encoding string // as in Files
	jobs     *sim.Config
	origin   time.Time // the date of time 0; zero if it is unknown
	covers   coverage.Coverage
}

const loosenedRules notice.Code = "loosened-rules"

// acceptJobsThatRan loosens the time limits and access lists that a job of the log has got past: an
// operator extended it, its attempts add up, or the rule is newer. Otherwise its work would stay undone
// under the policy slurm alone, and any other policy would win.
func (m *ruleImport) acceptJobsThatRan(log *sim.Config) {
	ran := func(yield func(*workloads.Job) bool) {
		for i := range log.NumJobs() {
			j := log.Job(i)
			hasRun := j.RecordedQueueWait() >= 0 || j.Carried
			if hasRun && !yield(&j) {
				return
			}
		}
	}
	var rules []string
	for _, refusal := range slurm.Accept(&m.out, ran) {
		rule := decode.Printable(refusal.Setting + " of " + refusal.Owner)
		rules = lists.AppendNew(rules, rule)
	}
	if rules != nil {
		m.notices = append(m.notices, notice.KindGuessed.Note(loosenedRules, "rules are loosened that would refuse jobs which ran in the log: %s", text.Few(rules, 5)))
	}
}

// hiddenJobs returns a hole if Slurm may have shown the user of a log only their own jobs. It is for logs that
// were taken by hand: the dump asks Slurm, and writes the answer into the log.
func (l *importedLog) hiddenJobs(rules *format.Rules) []coverage.Hole {
	isPrivate := strings.Contains(strings.ToLower(get(rules.Config["privatedata"], "PrivateData")), "jobs")
	if !isPrivate || l.covers.Lacks(coverage.OtherUsers) {
		return nil
	}
	users := map[string]bool{}
	for j := range l.jobs.Templates() {
		users[j.User] = true
	}
	if len(users) > 1 {
		return nil
	}
	return []coverage.Hole{privateJobs}
}

// unrecordedTypes returns a hole if AccountingStorageTRES lists some types of GPU, but neither gres/gpu nor the
// type of some node. Jobs on such a node then look like jobs without GPUs.
func (l *importedLog) unrecordedTypes(rules *format.Rules, nodes []format.Node) []coverage.Hole {
	recorded := list(strings.ToLower(get(rules.Config["accountingstoragetres"], "AccountingStorageTRES")))
	isOfType := func(tres string) bool { return strings.HasPrefix(tres, "gres/gpu:") }
	if slices.Contains(recorded, "gres/gpu") || !slices.ContainsFunc(recorded, isOfType) {
		return nil
	}
	someLackGPUs := false
	for j := range l.jobs.Templates() {
		someLackGPUs = someLackGPUs || j.TotalGPUs() == 0
	}
	var names []string
	for _, n := range nodes {
		for model := range strings.SplitSeq(strings.ToLower(n.GPUModel), "+") {
			if n.GPUs > 0 && !slices.Contains(recorded, "gres/gpu:"+model) {
				names = append(names, decode.Printable(n.Name))
				break
			}
		}
	}
	if names == nil || !someLackGPUs {
		return nil
	}
	return []coverage.Hole{{Lacks: coverage.GPUs, Detail: "the GPUs that jobs held on " + text.Few(names, 3) +
		", since AccountingStorageTRES has neither their type nor gres/gpu"}}
}
