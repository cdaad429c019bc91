package advise

import "cmp"

// actions words each candidate as a part of a decision.
var actions = map[string]string{
	"packing":         "pack jobs onto fewer nodes",
	"gang-admission":  "admit each job whole",
	"topology":        "schedule by network topology",
	"locality":        "keep the pods of a job close together",
	"strategy":        "change the queueing strategy",
	"backfill-window": "widen the backfill window",
	"fair-share":      "change the fair-share setting",
	"borrowing":       "allow borrowing between the queues",
	"user-limits":     "raise the limits per user",
	"reclaim":         "let queues reclaim what they lend",
	"timeout":         "shorten the timeout for incomplete jobs",
	"longer-timeout":  "lengthen the timeout for incomplete jobs",
}

// action words the candidate of a step as precisely as its edit can.
func (st *step) action() string {
	e := st.edits[len(st.edits)-1]
	return cmp.Or(e.action, Action(st.name, e.turnsOn))
}

// Action is an imperative clause on a candidate, for which Advice.Action is more precise unless it is empty.
func Action(name string, timeoutIsOff bool) string {
	if name == "timeout" && timeoutIsOff {
		return "turn on the timeout for incomplete jobs"
	}
	return actions[name]
}
