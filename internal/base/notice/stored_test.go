package notice

import "testing"

func TestAPageKeepsTheFactsOfASentenceWithAFlag(t *testing.T) {
	const command = "For a script, run `gangplan cluster dump --out dump`."
	for sentence, want := range map[string]string{
		"At 1.5 it is overloaded; --allow-overload accepts that.":          "At 1.5 it is overloaded.",
		"Does the site have them? State them with --quotas a=1. Or not.":   "Does the site have them? Or not.",
		"Gangs can deadlock, so check it with --set timing=kubernetes.":    "Gangs can deadlock.",
		"It may need nodes (size) or a scheduler (run --policy all).":      "It may need nodes (size) or a scheduler.",
		"Nodes add no quota. --set scale.quotas=proportional lets it grow": "Nodes add no quota.",
		"Queue a--b waits: it lacks quota.":                                "Queue a--b waits: it lacks quota.",
		command:                                                            command,
	} {
		if got := cutRemedies(sentence); got != want {
			t.Errorf("%q became %q", sentence, got)
		}
	}
}
