package notice

import (
	"cmp"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
)

// Inferred has the settings of a scenario that only its log shows. A zero field is not shown.
type Inferred struct {
	OwnNodes string // as in a100=12,h100=4
	Pools    string // likewise, from the hosts of the jobs
	Quotas   string // the value of --quotas
	WaitedAt string // the part of Quotas at which jobs waited, or "" if they waited at all of them
	Lowered  string // a clause on the Quotas that seem to have fallen within the log
	QuotaSum string // of today's Quotas, beside the GPUs of the cluster, if it exceeds those

	UserLimits string // the entries of --quotas for users, of which the first is for all
	UserJobs   string // the running jobs of a limit that fits the log as well as UserLimits does, or ""

	Hosts       string // the kinds of node of --nodes hosts, whose fact comes with the nodes
	UnusedHosts string // why the hosts of the jobs give no pools

	PodGPUs string // the size of the pods of jobs that give only a total, as a number

	Victims         string // the jobs that others preempt, as in "partition scavenge"
	BeyondQuotas    string // the victims that count towards no team's quota, likewise
	LacksPreemption string // why the replay lacks the preemptions of the log
	DiscardsMore    string // how much more work than in the log Slurm's default order of victims discards

	StrictOrder, FairShare, Borrowing, Packing bool
	MayPack                                    bool // the log shows neither packed nor spread pods
}

// EvidentQuotas returns today's quotas at which jobs waited, as --quotas takes them.
func (i Inferred) EvidentQuotas() string {
	if i.WaitedAt != "" || i.Lowered == "" {
		return cmp.Or(i.WaitedAt, i.Quotas)
	}

	// An entry with a date follows the earlier quota of its team.
	var today []string
	for list, hasMore := i.Quotas, true; hasMore; {
		var entry string
		entry, list, hasMore = text.CutOutsideName(list, ",")
		name, value, _ := text.CutOutsideName(entry, "=")
		gpus, _, hasDate := strings.Cut(value, "@")
		if hasDate && len(today) > 0 {
			today = today[:len(today)-1]
		}
		today = append(today, name+"="+gpus)
	}
	return strings.Join(today, ",")
}

// UserLimit returns the GPUs that each user seems to be allowed, and the number of users who had more. gpus is "" without a limit.
func (i Inferred) UserLimit() (gpus string, exceptions int) {
	first, rest, hasMore := text.CutOutsideName(i.UserLimits, ",")
	for ; hasMore; exceptions++ {
		_, rest, hasMore = text.CutOutsideName(rest, ",")
	}
	_, gpus, _ = strings.Cut(first, "=")
	return gpus, exceptions
}

// Facts returns what a scenario stores.
func (i Inferred) Facts() (facts Facts) {
	add := func(code FactCode, value string) {
		if value != "" {
			facts = append(facts, Fact{Code: code, Value: value})
		}
	}
	addIf := func(code FactCode, holds bool) {
		if holds {
			facts = append(facts, Fact{Code: code})
		}
	}

	add(FactPodGPUs, i.PodGPUs)
	add(FactOwnNodes, i.OwnNodes)
	add(FactPools, i.Pools)
	add(FactUnusedHosts, i.UnusedHosts)
	if i.WaitedAt == "" {
		add(FactQuotas, i.Quotas)
	} else {
		add(FactWaitedAt, i.WaitedAt)
		add(FactOtherQuotas, i.Quotas)
	}
	add(FactLowered, i.Lowered)
	add(FactQuotaSum, i.QuotaSum)
	add(FactUserLimits, i.UserLimits)
	add(FactUserJobs, i.UserJobs)
	addIf(FactStrictOrder, i.StrictOrder)
	addIf(FactFairShare, i.FairShare)
	addIf(FactBorrowing, i.Borrowing)
	addIf(FactPacking, i.Packing)
	addIf(FactMayPack, i.MayPack)
	add(FactVictims, i.Victims)
	add(FactBeyondQuotas, i.BeyondQuotas)
	add(FactLacksPreemption, i.LacksPreemption)
	add(FactDiscardsMore, i.DiscardsMore)
	return facts
}

// Inferred returns those of the facts that only a log shows.
func (fs Facts) Inferred() Inferred {
	return Inferred{
		PodGPUs:     fs.valueOf(FactPodGPUs),
		OwnNodes:    fs.valueOf(FactOwnNodes),
		Pools:       fs.valueOf(FactPools),
		Hosts:       fs.valueOf(FactHosts),
		UnusedHosts: fs.valueOf(FactUnusedHosts),
		Quotas:      cmp.Or(fs.valueOf(FactQuotas), fs.valueOf(FactOtherQuotas)),
		WaitedAt:    fs.valueOf(FactWaitedAt),
		Lowered:     fs.valueOf(FactLowered),
		QuotaSum:    fs.valueOf(FactQuotaSum),
		UserLimits:  fs.valueOf(FactUserLimits),
		UserJobs:    fs.valueOf(FactUserJobs),
		StrictOrder: fs.Has(FactStrictOrder),
		FairShare:   fs.Has(FactFairShare),
		Borrowing:   fs.Has(FactBorrowing),
		Packing:     fs.Has(FactPacking),
		MayPack:     fs.Has(FactMayPack),

		Victims:         fs.valueOf(FactVictims),
		BeyondQuotas:    fs.valueOf(FactBeyondQuotas),
		LacksPreemption: fs.valueOf(FactLacksPreemption),
		DiscardsMore:    fs.valueOf(FactDiscardsMore),
	}
}

// longestQuotas is the length in bytes up to which a headline has room for the quotas themselves.
const longestQuotas = 60

// QuotaPremise returns the clause on which a purchase holds if only the log shows its quotas, and otherwise "".
func (i Inferred) QuotaPremise() string {
	switch quotas := i.EvidentQuotas(); {
	case quotas == "":
		return ""
	case len(quotas) > longestQuotas:
		return "your quotas are those found in the log"
	default:
		return "your quotas are " + strings.ReplaceAll(quotas, ",", ", ")
	}
}
