package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/importer/input"
	"github.com/gangplan/gangplan/internal/importer/tracetool"
	"github.com/gangplan/gangplan/internal/model/recorded"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/workloads"
)

// lookBackFlags are those of trace inspect --by.
type lookBackFlags struct {
	by, quotas, price string

	site     lookback.Site
	zone     *time.Location // whose months count
	currency string
	jobs     lookback.Collector
}

var lookBackUnits = []string{string(lookback.Month), string(lookback.Week)}

func (f *lookBackFlags) add(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.by, "by", "", "month or week: show each team's use, waits and cost in each")
	cmd.Flags().StringVar(&f.quotas, "quotas", "", "with --by, the GPUs of each team, such as vision=24,speech=16, or a table of them")
	cmd.Flags().StringVar(&f.price, "price", "", "with --by, the price of one GPU for one hour, such as 2.50 or '2.50 USD'")
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("by", complete(lookBackUnits)))
}

// read checks the flags before the log is read.
func (f *lookBackFlags) read(cmd *cobra.Command, log *readFlags, format string) error {
	needsBy := f.quotas != "" || f.price != "" || format == "csv"
	switch {
	case f.by == "" && needsBy:
		return errors.New("trace inspect: --quotas, --price and -o csv are for the look back: add --by month or --by week")
	case cmd.Flags().Changed("by") && !slices.Contains(lookBackUnits, f.by):
		return unknownValue("period", f.by, lookBackUnits)
	}

	options, err := log.options()
	if err != nil {
		return err
	}
	f.zone = cmp.Or(options.Location, time.UTC)

	if f.quotas != "" {
		quotas, err := record.QuotasIn(f.quotas, log.encoding, &log.trace)
		if err != nil {
			return err
		}
		f.site.Quotas = map[string]float64{}
		for _, q := range quotas {
			f.site.Quotas[q.Name] = float64(q.GPUs)
		}
	}
	if f.price != "" {
		gpuHour, currency, err := input.ParsePrice(f.price)
		if err != nil {
			return err
		}
		f.site.GPUHour, f.currency = &gpuHour, currency
	}
	return nil
}

// beside returns a function that gives each job to the look back too, if one is asked for.
func (f *lookBackFlags) beside(add func(*workloads.Job)) func(*workloads.Job) {
	if f.by == "" {
		return add
	}
	return func(j *workloads.Job) {
		add(j)
		f.jobs.Add(j, recorded.LogOf(j))
	}
}

// withLookBack is the JSON of trace inspect --by.
type withLookBack struct {
	*tracetool.Summary
	LookBack []lookback.Row `json:"look_back"`
	Currency string         `json:"currency,omitempty"`
}

func (f *lookBackFlags) write(cmd *cobra.Command, format string, t *traces.Trace, summary *tracetool.Summary) error {
	f.site.Start, f.site.Origin, f.site.GPUs = t.Began().In(f.zone), t.Origin, float64(summary.ClusterGPUs)
	rows, err := f.jobs.Rows(lookback.Unit(f.by), f.site)
	if err != nil {
		return fmt.Errorf("%s: %w", t.Source, err)
	}

	doubts := f.doubtsOn(rows)
	if format == "json" {
		summary.Warnings = append(summary.Warnings, doubts...)
		return tableprint.WriteJSON(cmd.OutOrStdout(), withLookBack{summary, rows, f.currency})
	}
	for _, warning := range slices.Concat(summary.Warnings, doubts) {
		fmt.Fprintln(cmd.ErrOrStderr(), "warning:", warning)
	}
	if format == "csv" {
		return lookback.WriteCSV(cmd.OutOrStdout(), rows)
	}
	return lookback.WriteTable(cmd.OutOrStdout(), rows, lookback.Unit(f.by), f.currency)
}

// doubtsOn says why some rows lack figures, or have impossible ones.
func (f *lookBackFlags) doubtsOn(rows []lookback.Row) (doubts []string) {
	if !f.jobs.HasStarts() {
		doubts = append(doubts, "the log has no start times, so its jobs are placed at their submissions, and have no waits or peaks")
	}
	hasQuota := func(r lookback.Row) bool { return r.QuotaGPUs != nil }
	if len(f.site.Quotas) > 0 && len(rows) > 0 && !slices.ContainsFunc(rows, hasQuota) {
		doubts = append(doubts, "--quotas names no queue, partition or tenant of the log, which has teams such as "+text.OneLine(rows[0].Team))
	}
	if slices.ContainsFunc(rows, func(r lookback.Row) bool { return r.GPUHours < 0 }) {
		doubts = append(doubts, "the jobs used more GPU-hours than the cluster has, so the unused ones are negative: check --nodes")
	}
	return doubts
}
