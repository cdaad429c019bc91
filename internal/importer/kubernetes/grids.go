package kubernetes

import (
	"fmt"
	"io"
	"strconv"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/topology"
)

// Write prints the notices, the tables of levels, GPU models and flavors, and the other problems as warnings.
func (in *Inspection) Write(w io.Writer) error {
	levels := &tableprint.Grid{Title: "levels", Words: 1, Header: []string{"level", "domains", "fewest GPUs", "most GPUs"}}
	for _, l := range in.Levels {
		levels.Rows = append(levels.Rows, []string{l.Name, strconv.Itoa(l.Domains), Amount(topology.GPU, l.Least), Amount(topology.GPU, l.Most)})
	}
	models := &tableprint.Grid{Title: "GPU models", Words: 1, Header: []string{"model", "nodes", "GPUs"}}
	for _, m := range in.Models {
		models.Rows = append(models.Rows, []string{m.Name, strconv.Itoa(m.Nodes), Amount(topology.GPU, m.Milli)})
	}
	flavors := &tableprint.Grid{Title: "flavors: capacity and quota", Words: 2, Header: []string{"flavor", "resource", "nodes", "capacity", "quota", "given"}}
	for i := range in.Flavors {
		flavors.Rows = append(flavors.Rows, in.rows(&in.Flavors[i])...)
	}

	out := &tableprint.Printer{W: w}
	out.Notices(in.Notices.Notices().Strings())
	for i, grid := range []*tableprint.Grid{levels, models, flavors} {
		if i > 0 {
			out.Printf("\n")
		}
		if err := grid.Write(w, "table"); err != nil {
			return err
		}
	}
	if !in.hasQueues {
		out.Paragraphs([]string{"No queues were found, so the quota is the whole capacity."})
	}
	if len(in.Problems) > 0 {
		out.Printf("\n")
	}
	out.List("warnings", in.Problems)
	return out.Err
}

// rows returns one row per resource with quota.
func (in *Inspection) rows(f *Flavor) (rows [][]string) {
	add := func(name string, capacity, quota int64, format func(int64) string) {
		given := "-"
		if capacity > 0 {
			given = fmt.Sprintf("%.0f %%", 100*float64(quota)/float64(capacity))
		}
		rows = append(rows, []string{f.Name, name, strconv.Itoa(f.Nodes), format(capacity), format(quota), given})
	}
	for r := range topology.NumResources {
		if f.Covered[r] {
			add(in.nameOf(r), f.Capacity[r], f.Quota[r], func(n int64) string { return Amount(r, n) })
		}
	}
	for _, name := range sorted(f.ExtendedQuota) {
		add(name, f.Offered[name], f.ExtendedQuota[name], extendedAmount)
	}
	if rows == nil {
		rows = [][]string{{f.Name, "-", strconv.Itoa(f.Nodes), "-", "-", "-"}}
	}
	return rows
}
