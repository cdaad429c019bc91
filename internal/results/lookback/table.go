package lookback

import (
	"cmp"
	"io"
	"math"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// WriteCSV has the keys of the JSON as its columns.
func WriteCSV(w io.Writer, rows []Row) error {
	records := [][]string{{
		"period", "hours", "team", "jobs", "gpu_hours", "peak_gpus", "quota_gpus", "share_of_quota", "wait_mean_seconds", "wait_p95_seconds", "cost",
		"later_gpu_hours",
	}}
	for _, r := range rows {
		record := []string{r.Period, exact(r.Hours), r.Team, cell(r.Jobs, strconv.Itoa), exact(r.GPUHours)}
		for _, figure := range []*float64{r.PeakGPUs, r.QuotaGPUs, r.ShareOfQuota, r.WaitMean, r.WaitP95, r.Cost, &r.LaterGPUHours} {
			record = append(record, cell(figure, exact))
		}
		records = append(records, record)
	}
	const textColumns = 3
	return tableprint.WriteCSV(w, records, textColumns)
}

// exact drops only the noise of sums of floats.
func exact(v float64) string { return strconv.FormatFloat(math.Round(v*1e6)/1e6, 'f', -1, 64) }

func cell[T any](figure *T, write func(T) string) string {
	if figure == nil {
		return ""
	}
	return write(*figure)
}

const partialMark = "*"

// allTeams names the row of a table that adds up the teams of a period.
const allTeams = "(all teams)"

// forTable leaves out the teams that did nothing in a period and have no quota there. A period with several teams gets their sum.
func forTable(rows []Row) (shown []Row) {
	for _, period := range lists.GroupBy(rows, func(r Row) string { return r.Period }) {
		isUnused := func(r Row) bool { return r.Team == Unused }
		teams := lists.Filter(period, func(r Row) bool {
			return !isUnused(r) && (r.GPUHours > 0 || r.QuotaGPUs != nil || r.Jobs != nil && *r.Jobs > 0)
		})
		shown = append(shown, teams...)

		total := Row{Period: period[0].Period, Hours: period[0].Hours, Team: allTeams, Jobs: new(0), isPartial: period[0].isPartial}
		for _, r := range teams {
			*total.Jobs += *cmp.Or(r.Jobs, new(0))
			total.GPUHours += r.GPUHours
			if r.Cost != nil {
				total.Cost = new(*cmp.Or(total.Cost, new(0.0)) + *r.Cost)
			}
		}
		if len(teams) != 1 {
			shown = append(shown, total)
		}
		shown = append(shown, lists.Filter(period, isUnused)...)
	}
	return shown
}

// WriteTable has the rows of forTable, and leaves out the columns in which none has a figure.
func WriteTable(w io.Writer, rows []Row, unit Unit, currency string) error {
	rows = forTable(rows)
	whole := func(v float64) string { return text.Number(v, 0) }
	percent := func(share float64) string { return whole(100*share) + "%" }
	count := func(n int) string { return whole(float64(n)) }
	cost := "cost"
	if currency != "" {
		cost += " (" + currency + ")"
	}

	g := tableprint.Grid{Header: []string{string(unit), "team"}, Words: 2}
	for _, r := range rows {
		name := r.Period
		if r.isPartial {
			name += partialMark
		}
		g.Rows = append(g.Rows, []string{name, text.OneLine(r.Team)})
	}
	add := func(heading string, of func(Row) string) {
		if !slices.ContainsFunc(rows, func(r Row) bool { return of(r) != "" }) {
			return
		}
		g.Header = append(g.Header, heading)
		for i, r := range rows {
			g.Rows[i] = append(g.Rows[i], of(r))
		}
	}
	add("jobs", func(r Row) string { return cell(r.Jobs, count) })
	add("GPU-hours", func(r Row) string { return whole(r.GPUHours) })
	add("peak", func(r Row) string { return cell(r.PeakGPUs, whole) })
	add("quota", func(r Row) string { return cell(r.QuotaGPUs, whole) })
	add("of quota", func(r Row) string { return cell(r.ShareOfQuota, percent) })
	add("p95 wait", func(r Row) string { return cell(r.WaitP95, tableprint.Rounded) })
	add(cost, func(r Row) string { return cell(r.Cost, whole) })

	out := &tableprint.Printer{W: w}
	out.Fitted(&g)
	if slices.ContainsFunc(rows, func(r Row) bool { return r.isPartial }) {
		out.Printf("%s The log covers only a part of this %s.\n", partialMark, unit)
	}
	if slices.ContainsFunc(rows, func(r Row) bool { return r.RunsOn() && r.ShareOfQuota != nil }) {
		out.Printf("  The GPU-hours include what the last jobs used after the end of the log, but the share of the quota does not.\n")
	}
	if after := slices.IndexFunc(rows, func(r Row) bool { return r.Hours == 0 }); after >= 0 {
		out.Printf("  The log ends before %s, so the figures from then on are only those of its last jobs.\n", rows[after].Period)
	}
	return out.Err
}
