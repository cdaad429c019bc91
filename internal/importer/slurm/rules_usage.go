package slurm

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
)

// member is a user in an account.
type member struct{ account, user string }

const (
	// usageNoise is the part of a user's usage that the whole seconds of a log and the period of
	// Slurm's calculation can leave unexplained.
	usageNoise = 0.03
	// mostHalfLives is the longest log from whose end the usage at its start can be worked back.
	mostHalfLives = 2
)

// usage sets the usage of each user at time 0. sshare shows it at the dump, when it includes the
// jobs of the log. A run would count those twice, so they are taken out and the decay is undone.
func (m *ruleImport) usage(log *importedLog) {
	if m.out.Priority.WeightFairShare == 0 {
		return
	}
	if m.Shares == nil {
		m.notices = append(m.notices, notice.KindGuessed.Note("initial-usage", "fair share starts without usage, since there is no output of sshare"))
		return
	}
	usage := m.usageAtDump()
	if log != nil && !m.subtractLog(usage, log) {
		m.notices = append(m.notices, notice.KindGuessed.Note("initial-usage", "fair share starts with the usage at the dump, since that at the start of the log cannot be derived"))
	}
	for i := range m.out.Accounts {
		account := &m.out.Accounts[i]
		for k := range account.Users {
			who := member{account.Name, account.Users[k].Name}
			account.Users[k].Usage = math.Round(usage[who])
			delete(usage, who) // a user with an association for each partition has it once
		}
	}
}

func (m *ruleImport) usageAtDump() map[member]float64 {
	usage := map[member]float64{}
	for _, e := range m.Shares {
		if get(e, "User") == "" {
			continue
		}
		raw, err := strconv.ParseUint(cmp.Or(get(e, "RawUsage"), "0"), 10, 63)
		if err != nil {
			m.fail(e, "RawUsage", fmt.Errorf("%s: expected a whole number", decode.Quote(get(e, "RawUsage"))))
		}
		usage[member{get(e, "Account"), get(e, "User")}] += float64(raw)
	}
	return usage
}

// subtractLog turns the usage at the dump into that at time 0, or reports that it cannot.
func (m *ruleImport) subtractLog(usage map[member]float64, log *importedLog) bool {
	runs, err := m.readRuns(log)
	if err != nil || m.origin.IsZero() {
		return false
	}
	var dump float64
	for _, r := range runs {
		dump = max(dump, r.end)
	}
	rate := math.Ln2 / (7 * 24 * time.Hour).Seconds()
	if halfLife := m.out.Priority.DecayHalfLife; halfLife != nil {
		rate = 0
		if *halfLife > 0 {
			rate = math.Ln2 / time.Duration(*halfLife).Seconds()
		}
	}
	// A run has only what follows the start of the complete period, and decays the usage until then.
	var complete float64
	if log.covers.From.After(m.origin) {
		complete = log.covers.From.Sub(m.origin).Seconds()
	}
	const mostGrowth = 10 // half-lives before that, which keep the usage within the range of a run
	if complete*rate > mostGrowth*math.Ln2 || (dump-complete)*rate > mostHalfLives*math.Ln2 {
		return false
	}
	logged := map[member]float64{}
	for _, r := range runs {
		r.start, r.end = max(r.start, complete), max(r.end, complete)
		decayed := r.end - r.start
		if rate > 0 {
			decayed = (math.Exp(rate*(r.end-dump)) - math.Exp(rate*(r.start-dump))) / rate
		}
		logged[r.member] += float64(r.billing * decayed)
	}
	for who, atDump := range usage {
		earlier := atDump - logged[who]
		if earlier < usageNoise*atDump {
			earlier = 0
		}
		usage[who] = earlier * math.Exp(rate*dump)
	}
	return true
}

// billedRun is one attempt of a job, in seconds from time 0.
type billedRun struct {
	member
	start, end float64
	billing    float64 // with the usage factor of its QOS
}

// readRuns reads the output of sacct -P itself, because a trace keeps neither billing nor the
// attempts that were preempted.
func (m *ruleImport) readRuns(log *importedLog) (runs []billedRun, err error) {
	needed, further := []string{"User", "Account", "Start", "End", "AllocTRES"}, []string{"Elapsed", "Partition", "QOS"}
	err = eachAttempt(log, needed, further, func(cell func(string) string) {
		if r, ok := m.billedRun(cell); ok {
			runs = append(runs, r)
		}
	})
	return runs, err
}

// billedRun reports false for a job that never started, and for a step, which has no user.
func (m *ruleImport) billedRun(cell func(column string) string) (r billedRun, ok bool) {
	start, end, started := recordedPeriod(cell)
	amounts, badTRES := slurm.ParseTRESLimits(cell("AllocTRES"))
	if !started || badTRES != nil || cell("User") == "" {
		return r, false
	}
	r.member = member{cell("Account"), cell("User")}
	r.start, r.end = start.Sub(m.origin).Seconds(), end.Sub(m.origin).Seconds()
	r.billing = float64(cmp.Or(amounts["billing"], amounts["cpu"]))
	for i := range m.out.Partitions {
		if p := &m.out.Partitions[i]; p.Unbilled && p.Name == cell("Partition") {
			r.billing = 0 // sacct omits a billing of 0
		}
	}
	for i := range m.out.QOS {
		if q := &m.out.QOS[i]; q.Name == cell("QOS") && q.UsageFactor != nil {
			r.billing *= *q.UsageFactor
		}
	}
	return r, true
}
