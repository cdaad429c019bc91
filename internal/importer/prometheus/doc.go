// Package prometheus rebuilds a job log from the series of kube-state-metrics.
//
// [Fetch] asks a server for one period after another (fetch.go). Each reply is folded at once into a
// few times per pod and per Job (history.go), so memory follows the pods and not the samples. Folding
// takes only minima and maxima: a sample that arrives twice, from two exporters or from a repeated
// query, changes nothing. jobs.go then groups the pods into jobs, notes.go reports each fallback,
// and holes.go what the log lacks.
package prometheus
