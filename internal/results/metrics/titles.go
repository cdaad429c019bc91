package metrics

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/sim"
)

// titles has the metrics that follow no pattern.
var titles = map[string]string{
	IdleFigure:     "GPU-hours idle while jobs wait",
	IdleHours:      "GPU-hours idle while jobs wait",
	HeldFigure:     "GPU-hours held by gangs",
	SlowdownFigure: "all-reduce slowdown",

	"jobs.submitted":   "submitted jobs",
	"jobs.finished":    "finished jobs",
	"jobs.unstarted":   "jobs that did not start",
	"jobs.unfinished":  "unfinished jobs",
	"jobs.failed":      "failed jobs",
	"jobs.cancelled":   "cancelled jobs",
	"jobs.deactivated": "deactivated jobs",
	"makespan_seconds": "time of the last finish",

	"gpus.capacity": "GPUs of the cluster",
	"gpus.held":     "GPUs held at the end",
	"gpus.stranded": "GPUs stranded at the end",

	"fragmentation.stranded_mean":     "mean stranded GPUs",
	"fragmentation.unusable_mean":     "mean unusable GPUs",
	"fragmentation.largest_gang_mean": "mean size of the largest gang that fits",
	"fragmentation.fgd_mean":          "fragmented share of the free GPUs",

	"verdicts.never_fits": "verdicts that a job never fits",

	"utilisation":                  "utilisation" + ofWholeRun,
	"quota_reserved_unused":        "GPU-hours of unused reserved quota" + ofWholeRun,
	BusyGPUHours:                   "useful GPU-hours",
	CapacityGPUHours:               "GPU-hours of capacity",
	"window.utilisation":           "utilisation",
	"window.quota_reserved_unused": "GPU-hours of unused reserved quota",
	"window.unused_gpu_hours":      "unused GPU-hours",
	"window.wasted_gpu_hours":      "wasted GPU-hours",
	"window.badput_gpu_hours":      "badput GPU-hours",
	"window.offered_load":          "offered load",
	"window.seconds":               "length of the window",
	"window.from_seconds":          "start of the window",
	"window.to_seconds":            "end of the window",

	"cost.capacity": "cost of the capacity",
	"cost.unused":   "cost of unused GPUs",
	"cost.wasted":   "cost of wasted GPU-hours",
	"cost.badput":   "cost of badput",

	RentedHours: "rented GPU-hours",
	RentedCost:  "rented bill",
	OwnedCost:   "cost of owned nodes",
	TotalCost:   "total cost",
	CostPerHour: "total cost per hour",

	"rented.booting_gpu_hours":      "GPU-hours of booting rented nodes",
	"rented.idle_gpu_hours":         "GPU-hours of idle rented nodes",
	"rented.partial_gang_gpu_hours": "rented GPU-hours of partial gangs",
	"cost.rented.booting":           "bill for booting nodes",
	"cost.rented.idle":              "bill for idle nodes",
	"cost.rented.partial_gang":      "bill for partial gangs",

	JobDelay:                   "job delay",
	WorkDelay:                  "work delay",
	LongestDelay:               "longest delay",
	UndoneWork:                 "undone GPU-hours",
	UndoneJobs:                 "jobs that can never finish",
	"work.submitted_gpu_hours": "submitted GPU-hours",
	"work.jobs":                "jobs submitted in the window",
	"work.endless_jobs":        "endless jobs",
	"work.unknown_jobs":        "jobs of unknown outcome",

	Availability:   "availability",
	NodeFailures:   "node failures",
	NodesDownP99:   "p99 of the nodes down at once",
	Interruptions:  "interruptions",
	LostToFailures: "GPU-hours of work lost to failures",
	RecoveryHours:  "GPU-hours of recovery",
	MeanRecovery:   "mean time to recover",
	FailureCost:    "cost of interruptions",
	Goodput:        "goodput",

	WaitingTotal:         "waiting time",
	WaitingAfterEviction: "waiting time after evictions",
	WindowGPUHours:       "running GPU-hours",
	WindowShare:          "share of the running GPU-hours",
	QuotaGPUHours:        "GPU-hours of quota",
	BorrowedGPUHours:     "borrowed GPU-hours",
}

const ofWholeRun = " over the whole run"

// quantityTitles has the families whose metrics are statistics of one quantity.
var quantityTitles = map[string]string{
	"wait":                "wait",
	"admission_wait":      "wait for admission",
	"jct":                 "completion time",
	"bounded_slowdown":    "bounded slowdown",
	"allreduce_slowdown":  "all-reduce slowdown",
	"locality_slowdown":   "slowdown from placement",
	"contention_slowdown": "slowdown from contention",
	"step_slowdown":       "step slowdown",
}

// accountTitles has the part of a name after "gpu_hours.".
var accountTitles = map[string]string{
	"capacity":             "GPU-hours of capacity",
	"useful":               "useful GPU-hours",
	"unused":               "unused GPU-hours",
	"at_risk":              "GPU-hours at risk",
	"stall_locality":       "GPU-hours stalled by placement",
	"stall_contention":     "GPU-hours stalled by contention",
	"starting":             "GPU-hours of starting pods",
	"held":                 "GPU-hours held by incomplete gangs",
	"lost":                 "GPU-hours of discarded progress",
	"checkpoint":           "GPU-hours of checkpoints",
	"terminating":          "GPU-hours of terminating pods",
	"down":                 "GPU-hours of nodes that are down",
	"cordoned":             "unused GPU-hours of cordoned nodes",
	"reserved":             "unused GPU-hours of reserved nodes",
	"spare":                "GPU-hours of spares that stand by",
	"no_demand":            "GPU-hours without demand",
	"blocked_insufficient": "free GPU-hours too few for the waiting jobs",
}

var bottleneckTitles = map[string]string{
	"nvlink": "NVLink", "nic": "the NICs", "tier1": "first-level uplinks", "tier2": "second-level uplinks", "tier3": "higher uplinks",
}

var policyTitles = map[string]string{"per-pod": "kube-scheduler", "gang": "Kueue", "gang-topology": "Kueue with topology",
	"volcano": "Volcano", "yunikorn": "YuniKorn", "slurm": "Slurm"}

// PolicyTitle names the policy of a Run in words. A label that a user has chosen stays as it is.
func PolicyTitle(label string) string { return cmp.Or(policyTitles[label], label) }

// NamesScheduler reports whether a word is the title of a built-in policy, as Kueue is.
func NamesScheduler(word string) bool {
	return slices.Contains(slices.Collect(maps.Values(policyTitles)), word)
}

// Title names a metric in words, without an article: "p95 wait", "GPU-hours of discarded progress".
// A title that does not say otherwise counts the GPU-hours of the measurement window.
func Title(name string) string {
	if title, ok := titles[name]; ok {
		return title
	}
	if s := splitName(name); s.kind != "" {
		return s.title() + " of " + s.subject()
	}
	if account, ok := strings.CutPrefix(name, windowPrefix+"gpu_hours."); ok {
		return accountTitle(account)
	}
	family, rest, _ := strings.Cut(name, ".")
	if quantity, ok := quantityTitles[family]; ok {
		return statisticTitle(quantity, rest)
	}
	switch family {
	case "gpu_hours":
		return accountTitle(rest) + ofWholeRun
	case "jobs":
		return "jobs of " + SizeLabelOf(rest)
	case "evictions":
		return "evictions (" + spaced(rest) + ")"
	case "verdicts":
		return spaced(rest) + " verdicts"
	case "waiting":
		return waitingTitle(name)
	}
	return spaced(strings.TrimSuffix(name, "_seconds"))
}

var spaced = strings.NewReplacer(".", " ", "_", " ").Replace

// statisticTitle takes the rest of a name, such as "p95_seconds" or "gpus_2_8.mean".
func statisticTitle(quantity, rest string) string {
	if size, statistic, ok := strings.Cut(rest, "."); ok {
		return statisticTitle(quantity, statistic) + " of jobs of " + SizeLabelOf(size)
	}
	statistic := strings.TrimSuffix(rest, "_seconds")
	words := map[string]string{"p50": "median", "max": "maximum"}
	return cmp.Or(words[statistic], spaced(statistic)) + " " + quantity
}

func accountTitle(name string) string {
	if title, ok := accountTitles[name]; ok {
		return title
	}
	account, part, hasPart := strings.Cut(name, ".")
	switch {
	case account == "traffic_stall":
		return "GPU-hours stalled by " + part + " traffic"
	case hasPart:
		return accountTitle(account) + " at " + cmp.Or(bottleneckTitles[part], spaced(part))
	}
	return "free GPU-hours blocked by " + spaced(strings.TrimPrefix(name, "blocked_"))
}

func waitingTitle(name string) string {
	for _, c := range waitCauses {
		if c.Metric == name {
			return "waiting time in which " + c.Label
		}
	}
	return spaced(name)
}

var dottedWord = regexp.MustCompile(`[a-z_]+(\.[\w-]+)+|makespan_seconds|quota_reserved_unused|idle_gpu_hours`)

// InWords replaces the names of metrics in a text by their titles.
func InWords(text string) string {
	return dottedWord.ReplaceAllStringFunc(text, func(word string) string {
		if _, ok := Lookup(word); ok {
			return Title(word)
		}
		return word
	})
}

// Meaning returns a metric's description without its clause on nulls, which only JSON and CSV have.
func Meaning(m *Metric) string {
	meaning, _, _ := strings.Cut(m.Doc, ", null")
	return meaning
}

// CauseLabel names a cause of evictions in a table or a chart.
func CauseLabel(c sim.Cause) string {
	labels := map[sim.Cause]string{sim.CausePodsReady: "pods not ready in time", sim.CauseNotice: "detected as hung"}
	return cmp.Or(labels[c], spaced(c.String()))
}
