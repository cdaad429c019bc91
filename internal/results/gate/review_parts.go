package gate

import (
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// Outage is a fault of the manifests that is certain without a simulation.
type Outage struct {
	Object string `json:"object"`
	Reason string `json:"reason"` // completes a sentence that begins with Object
	File   string `json:"file"`
	Line   int    `json:"line"`

	Releases string `json:"releases,omitempty"` // that have the rule, unless all do
	Source   string `json:"source,omitempty"`   // of the rule, as a path in the upstream repository

	LacksObject bool `json:"-"` // Reason names a missing object, which another repository may hold
}

func (o Outage) sentence() string { return o.clause() + "." }

func (o Outage) clause() string {
	sentence := o.Object + " " + o.Reason
	if o.Releases != "" {
		sentence += " (in " + o.Releases + ")"
	}
	return text.OneLine(sentence)
}

// AssumedRelease is the code of the finding that the manifests name no release of their scheduler.
const AssumedRelease notice.Code = "assumed-release"

// Quota is a changed GPU quota.
type Quota struct {
	Queue  string  `json:"queue"`
	Flavor string  `json:"flavor,omitempty"` // if the queue has several
	Field  string  `json:"field"`
	GPUs   Measure `json:"gpus"` // nil on the side that does not set it
}

func (r *Review) quotaTable() *tableprint.Grid {
	g := &tableprint.Grid{Header: []string{"queue", "GPU quota", "before", "after"}}
	for _, q := range r.Quotas {
		row := []string{q.Queue, strings.TrimSpace(q.Flavor + " " + q.Field)}
		g.Rows = append(g.Rows, append(row, q.GPUs.cells(tenths)...))
	}
	return g
}

// OfError returns a failed report whose Markdown and JUnit state an error, to replace those of an earlier run.
func OfError(err error) *Report {
	return &Report{Review: &Review{Verdict: NotJudged, err: err}}
}
