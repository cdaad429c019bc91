package gate

import (
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// Outage is a fault of the manifests that is certain without a simulation.
type Outage struct {
	Object string `json:"object"`
	Reason string `json:"reason"` // completes a sentence that begins with Object
	File   string `json:"file"`
	Line   int    `json:"line"`
}

func (o Outage) sentence() string { return text.OneLine(o.Object + " " + o.Reason + ".") }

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

// OfError returns a failed report whose Markdown states an error, to replace the comment of an earlier run.
func OfError(err error) *Report {
	return &Report{Review: &Review{Verdict: NotJudged, err: err}}
}
