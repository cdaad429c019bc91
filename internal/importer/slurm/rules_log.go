package slurm

import (
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/slurm"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// acceptJobsThatRan loosens the time limits and access lists that a job of the log has got past: an
// operator extended it, its attempts add up, or the rule is newer. Otherwise its work would stay undone
// under the policy slurm alone, and any other policy would win.
func (m *ruleImport) acceptJobsThatRan(log *sim.Config) {
	ran := func(yield func(*workloads.Job) bool) {
		for i := range log.NumJobs() {
			j := log.Job(i)
			if j.RecordedQueueWait() >= 0 && !yield(&j) {
				return
			}
		}
	}
	var rules []string
	listed := map[string]bool{}
	for _, refusal := range slurm.Accept(&m.out, ran) {
		rule := decode.Printable(refusal.Setting + " of " + refusal.Owner)
		if !listed[rule] {
			listed[rule], rules = true, append(rules, rule)
		}
	}
	if rules != nil {
		m.notices = append(m.notices, notice.KindGuessed.Note("loosened-rules", "rules are loosened that would refuse jobs which ran in the log: %s", text.Few(rules, 5)))
	}
}

// notePrivateLog says so if Slurm may have shown the user of the dump only their own jobs.
func (m *ruleImport) notePrivateLog(log *sim.Config) {
	if !strings.Contains(m.setting("PrivateData"), "jobs") {
		return
	}
	users := map[string]bool{}
	for j := range log.Templates() {
		users[j.User] = true
	}
	if len(users) == 1 {
		m.notices = append(m.notices, notice.KindNotModelled.Note("private-log", "the jobs of other users, which PrivateData=jobs hides: "+
			"the log has one user; let an operator take the dump"))
	}
}
