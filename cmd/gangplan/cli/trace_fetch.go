package cli

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/importer/prometheus"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/study/launch"
	"github.com/gangplan/gangplan/internal/study/progress"
)

type fetchFlags struct {
	request               prometheus.Request
	from, to, out, format string
}

func newTraceFetch() *cobra.Command {
	var f fetchFlags
	cmd := &cobra.Command{
		Use:   "fetch --prometheus URL --from T --to T --out FILE",
		Short: "How do I get a job log out of Prometheus?",
		Long: `Rebuild the log of the jobs with GPUs from the series of kube-state-metrics. The command only
reads, asks in pieces, and lists every fallback and gap. It writes nothing if a query fails.

A time is a date in UTC such as 2026-03-01, RFC 3339, Unix seconds, now, or now-14d.`,
		Example: `  gangplan trace fetch --prometheus http://localhost:9090 --from now-14d --to now --out jobs.csv
  gangplan run --trace jobs.csv --nodes 32x8`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 0 { // they are not shown, since they may be the rest of an unquoted header
				return errors.New("trace fetch: expected only flags; put a value with spaces in quotes")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error { return f.run(cmd) },
	}
	flags := cmd.Flags()
	flags.StringVar(&f.request.URL, "prometheus", "", "URL of Prometheus, or of a server with its query API")
	flags.StringVar(&f.from, "from", "", "start of the period, which becomes time 0 of the log")
	flags.StringVar(&f.to, "to", "", "end of the period")
	flags.StringVar(&f.out, "out", "", "the file to write")
	flags.StringVarP(&f.format, "output", "o", "", "one of csv, jsonl, parquet; default by the name of --out, or csv")
	flags.StringVar(&f.request.Filter, "filter", "", `label matchers for every series, such as 'cluster="a"'`)
	flags.StringArrayVar(&f.request.GPUResources, "gpu-resource", nil, "further resource that is a whole GPU, such as nvidia.com/a100; may be repeated")
	flags.BoolVar(&f.request.AcceptGaps, "accept-gaps", false, "keep a reply that stays partial, and mark the gap in the log")
	flags.StringVar(&f.request.TokenFile, "token-file", "", "file with a bearer token")
	flags.StringVar(&f.request.CAFile, "ca-file", "", "PEM file with the certificates to trust")
	flags.StringArrayVar(&f.request.Headers, "header", nil, "further request header, as 'Name: value'; may be repeated")
	return cmd
}

func (f *fetchFlags) run(cmd *cobra.Command) error {
	if err := requireFlags(cmd, "prometheus", "from", "to", "out"); err != nil {
		return err
	}
	if err := f.setPeriod(time.Now()); err != nil {
		return err
	}
	format, err := traceFormat(f.format, f.out)
	if err != nil {
		return err
	}
	if err := f.checkOut(); err != nil {
		return err
	}
	defer showProgress(cmd, "fetching")()
	f.request.Progress = func(share float64) {
		progress.Count(cmd.Context(), progress.Tally{Done: int(100 * share), All: 100, Unit: "parts of the period"})
	}
	log, err := prometheus.Fetch(cmd.Context(), f.request)
	progress.End(cmd.Context())
	if err != nil {
		return err
	}
	if err := writeLog(f.out, format, joblist.Of(log.Jobs), coverage.Coverage{Holes: log.Holes}); err != nil {
		return err
	}
	return f.describe(cmd.OutOrStdout(), log)
}

// checkOut fails before a long fetch if its result could not be written.
func (f *fetchFlags) checkOut() error {
	if f.out == "-" || f.out == "" {
		return errors.New("--out: expected the name of a file")
	}
	return staging.CheckFile(f.out, staging.Trace)
}

func (f *fetchFlags) describe(w io.Writer, log *prometheus.Log) error {
	out := &tableprint.Printer{W: w}
	out.Words("", fmt.Sprintf("wrote %s with %s GPU-hours to %s; time 0 is %s",
		text.Count(len(log.Jobs), "job"), text.Number(log.GPUHours, 2), f.out, f.request.From.UTC().Format(time.RFC3339)))
	if log.Nodes != "" {
		out.Printf("on the GPU nodes at its end: gangplan run %s\n", launch.ShellLine([]string{"--trace", f.out, "--nodes", log.Nodes}))
	}
	out.Section("assumed", log.Assumptions.Strings())
	out.Section("warnings", log.Warnings.Strings())
	return out.Err
}

func (f *fetchFlags) setPeriod(now time.Time) (err error) {
	f.request.From, err = parseMoment("--from", f.from, now)
	if err != nil {
		return err
	}
	f.request.To, err = parseMoment("--to", f.to, now)
	if err != nil {
		return err
	}
	if !f.request.To.After(f.request.From) {
		return fmt.Errorf("--to %s: expected a time after --from", f.to)
	}
	const longest = 10 * 366 * 24 * time.Hour // a mistyped year would otherwise ask for ever
	if f.request.To.Sub(f.request.From) > longest {
		return fmt.Errorf("--from %s and --to %s: expected at most ten years between them; Unix times are in seconds", f.from, f.to)
	}
	return nil
}

// parseMoment reads a date, Unix seconds, or a time relative to now.
func parseMoment(flag, value string, now time.Time) (time.Time, error) {
	now = now.Truncate(time.Second)
	if value == "now" {
		return now, nil
	}
	if ago, ok := strings.CutPrefix(value, "now-"); ok {
		ns, err := duration.Parse(ago)
		if err != nil {
			return now, fmt.Errorf("%s %s: %w", flag, value, err)
		}
		return now.Add(-time.Duration(ns)), nil
	}
	const earliestUnix, latestUnix = 1e9, 1e10 // the years 2001 and 2286
	if unix, err := strconv.ParseFloat(value, 64); err == nil && unix >= earliestUnix && unix < latestUnix {
		return time.UnixMilli(int64(unix * 1000)), nil
	}
	for _, layout := range []string{time.RFC3339, time.DateOnly, time.DateTime, "2006-01-02T15:04:05", "2006-01-02T15:04", "2006-01-02 15:04"} {
		if t, err := time.Parse(layout, value); err == nil {
			return t, nil
		}
	}
	return now, fmt.Errorf("%s %q: expected a time such as 2026-03-01, 2026-03-01T09:00:00Z, Unix seconds, now or now-14d", flag, value)
}
