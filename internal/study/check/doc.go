// Package check implements the CI gate: it compares scenarios with their committed baselines.
//
// A corpus is a directory of scenarios NAME.yaml or NAME/scenario.yaml. NAME.baseline.yaml stores every
// metric of every run, and NAME.transitions.gz stores the transitions from which the first divergence
// is found. For a log, both also keep 5 or 20 replays, by which the outcome of a change is judged. An
// optional corpus.yaml sets seeds and tolerances. Review compares two scenarios instead, and needs no
// baseline. Logs does that for each log of a corpus. Package gate renders the result.
package check
