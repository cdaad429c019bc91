package ranking

import "cmp"

var schedulers = map[string]string{"per-pod": "kube-scheduler", "gang": "Kueue", "gang-topology": "Kueue with topology",
	"volcano": "Volcano", "yunikorn": "YuniKorn", "slurm": "Slurm"}

// SchedulerOf returns the name by which an operator knows the policy with a label, or else the label.
func SchedulerOf(label string) string { return cmp.Or(schedulers[label], label) }
