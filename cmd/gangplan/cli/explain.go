package cli

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/explain"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/review/replay"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/sim"
)

type explainFlags struct {
	replayFlags
	question   explain.Question
	at, format string
	instant    *file.Moment // of at
}

func newExplain() *cobra.Command {
	var f explainFlags
	cmd := &cobra.Command{
		Use:   "explain RUN [JOB]",
		Short: "Why did this job wait?",
		Long: `Tell a job's life in order: each stretch of waiting with its reason and the jobs that held what it
needed, the limit or rule of the scheduler behind it, and each eviction with its backoff. RUN is a
run directory, a folder of them, or a sweep with --where.
The run is repeated, and must have its stored digest.`,
		Example: `  gangplan explain results/gang job-17
  gangplan explain results --worst wait
  gangplan explain results/gang --at 1d2h -o json`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := f.parse(cmd, args); err != nil {
				return err
			}
			d, err := f.answer(cmd, args[0])
			if err != nil {
				return err
			}
			return d.Write(cmd.OutOrStdout(), f.format)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&f.question.Worst, "worst", "", "in place of JOB, the job with most: wait or requeues")
	countVar(flags, &f.question.Top, "top", 1, 1, "how many jobs --worst explains")
	flags.StringVar(&f.at, "at", "", "one instant, such as 1h30m or 2027-03-01T08:00: of the job, or of all jobs that wait then")
	f.add(flags)
	formatVar(cmd, &f.format, explain.Formats()...)
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("worst", complete(explain.Rankings())))
	return cmd
}

func (f *explainFlags) parse(cmd *cobra.Command, args []string) error {
	q := &f.question
	if len(args) == 2 {
		q.ID = args[1]
	}
	switch {
	case len(args) == 0 || len(args) > 2 || q.ID+q.Worst+f.at == "":
		return errors.New("explain: expected a run directory, and a job, --worst or --at")
	case q.ID != "" && q.Worst != "":
		return errors.New("explain: expected a job or --worst, not both")
	case q.Worst != "" && !slices.Contains(explain.Rankings(), q.Worst):
		return unknownValue("--worst", q.Worst, explain.Rankings())
	case q.Worst == "" && cmd.Flags().Changed("top"):
		return errors.New("explain: --top needs --worst")
	case f.at == "":
		return nil
	}
	f.instant = new(file.Moment)
	if err := f.instant.FromText(f.at); err != nil {
		return fmt.Errorf("explain: --at: %w", err)
	}
	return nil
}

// placeInstant gives the question the time of --at, in a run whose time 0 may have a date.
func (f *explainFlags) placeInstant(start time.Time) error {
	switch {
	case f.instant == nil:
		return nil
	case f.instant.IsDate() && start.IsZero():
		return fmt.Errorf("explain: --at %s: the jobs have no dates: expected a time from the start, such as 1h30m", f.at)
	case f.instant.Since(start) < 0:
		return fmt.Errorf("explain: --at %s: the run begins at %s", f.at, file.MomentAt(0, start))
	}
	f.question.At = new(f.instant.Since(start))
	return nil
}

func (f *explainFlags) open(path string) ([]*rundir.Run, error) {
	if !sweep.Is(path) {
		return f.openRuns(path)
	}
	s, err := sweep.Read(path)
	if err != nil {
		return nil, err
	}
	cells, err := plots.Cells(s, f.where)
	if err != nil {
		return nil, err
	}
	for _, c := range cells {
		for i, a := range s.Axes {
			if c.At[i] != cells[0].At[i] && !a.Sets("policy") {
				return nil, fmt.Errorf("%s: choose one value of %s, as with --where %s=%s", path, a.Name, a.Name, cells[0].Values[i])
			}
		}
	}
	return sweep.Open(cells)
}

func (f *explainFlags) answer(cmd *cobra.Command, path string) (*explain.Document, error) {
	defer showProgress(cmd, "repeating the run")()
	runs, err := f.open(path)
	if err != nil {
		return nil, err
	}
	options, err := f.options(cmd)
	if err != nil {
		return nil, err
	}
	s, err := replay.Load(runs, options)
	if err != nil {
		return nil, err
	}
	start := runs[0].Manifest.StartTime()
	if err := f.placeInstant(start); err != nil {
		return nil, err
	}
	work := &s.Parsed().Workload
	inDump, isSimulated := f.question.ResolveName(s.Config, work)
	if inDump != "" && !isSimulated {
		return &explain.Document{Runs: []*explain.Run{}, InDump: inDump}, nil
	}
	d := &explain.Document{InDump: inDump, Start: start, Notices: notice.Join(s.Assumptions, s.Warnings).Where(notice.Note.IsNotice)}
	d.IsOfDump = s.Parsed().Cluster.Imported && len(work.Names) > 0
	for i, r := range runs {
		f.question.Policy = &s.Policies[i]
		f.question.Stored = r
		answer, err := f.question.Answer(r.Manifest.Label, s.Config, func(w study.Watcher) (*sim.Result, error) {
			return replay.Run(cmd.Context(), s, i, r, w)
		})
		if err != nil {
			return nil, err
		}
		d.Runs = append(d.Runs, answer)
	}
	return d, nil
}
