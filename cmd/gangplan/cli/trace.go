package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/verify/watch"
	"github.com/gangplan/gangplan/sim"
	"github.com/spf13/cobra"
)

func newTrace() *cobra.Command {
	cmd := &cobra.Command{Use: "trace", Short: "How do I inspect, convert or fetch a job log?"}
	cmd.AddCommand(newTraceInspect(), newTraceConvert(), newTraceFetch(), newTraceValidate())
	return cmd
}

type validateFlags struct {
	against   []string
	namespace string
	policy    string
	tolerance string
	seed      uint64
	seeds     int
	all       bool
	format    string
}

func newTraceValidate() *cobra.Command {
	var f validateFlags
	cmd := &cobra.Command{
		Use:   "validate SCENARIO --against WATCH",
		Short: "Does gangplan decide as my real cluster did?",
		Long: `Compare a scenario with a kubectl watch log of the same jobs.

WATCH is the output of these commands, all started before the jobs are submitted:

  kubectl get jobs      -A --watch --output-watch-events -o json
  kubectl get workloads -A --watch --output-watch-events -o json
  kubectl get pods      -A --watch --output-watch-events -o json
  kubectl get nodes        --watch --output-watch-events -o json

Use one file or several. Pipe through jq -c --unbuffered '{at: now} + .' for sub-second
timestamps; see "Check gangplan against your cluster" in docs/validation.md. Job names must match the scenario's job ids.
The simulation submits each job at its recorded time.

Admission order, evictions and their reasons, requeue counts, peak bound pods, topology
assignments and final states must be equal; times must be within the tolerance. Exits with 1
otherwise.`,
		Example: `  gangplan trace validate scenario.yaml --against watch.jsonl
  gangplan trace validate scenario.yaml --against pods.jsonl --against jobs.jsonl --namespace trial -o json`,
		Args: exactly(1, "the scenario"),
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args[0]) },
	}
	flags := cmd.Flags()
	flags.StringArrayVar(&f.against, "against", nil, "kubectl watch log; - reads standard input; may be repeated")
	flags.StringVarP(&f.namespace, "namespace", "n", "", "the namespace whose jobs are compared; default all")
	flags.StringVar(&f.policy, "policy", "", "the policy that the cluster runs; optional if the scenario has only one")
	flags.StringVar(&f.tolerance, "tolerance", watch.DefaultTolerance.String(), "allowed time error: a share of the time since submission plus a duration")
	flags.Uint64Var(&f.seed, "seed", 0, "random seed; default from the scenario")
	countVar(flags, &f.seeds, "seeds", 1, 1, "consecutive seeds to try until one matches")
	flags.BoolVar(&f.all, "all", false, "also print matching jobs when there are more than 10")
	formatVar(cmd, &f.format, "table", "json")
	return cmd
}

// validation is the JSON output of trace validate.
type validation struct {
	Version  string `json:"version"`
	Scenario string `json:"scenario"`
	Policy   string `json:"policy"`
	Record   string `json:"record"`
	*watch.Comparison
}

func (f *validateFlags) run(cmd *cobra.Command, file string) error {
	tolerance, err := f.check()
	if err != nil {
		return err
	}
	given, err := readScenario(cmd, file)
	if err != nil {
		return err
	}
	s, err := scenario.Resolve(given, filepath.Dir(file))
	if err != nil {
		return err
	}
	choice, err := f.choose(s)
	if err != nil {
		return err
	}
	watched, err := f.watched(cmd, s)
	if err != nil {
		return err
	}
	if !cmd.Flags().Changed("seed") {
		f.seed = s.Config.Seed
	}
	comparison, err := f.compare(cmd.Context(), s, choice, watched, tolerance)
	if err != nil {
		return err
	}
	v := &validation{version(), cmp.Or(s.Name, file), choice.Label, strings.Join(f.against, ", "), comparison}
	if err := f.write(cmd.OutOrStdout(), v); err != nil {
		return err
	}
	return failedIf(v.Outside > 0)
}

// compare tries consecutive seeds until one matches, and returns the closest comparison.
func (f *validateFlags) compare(ctx context.Context, s *scenario.Scenario, choice study.Choice, w *watch.Watched, tolerance watch.Tolerance) (best *watch.Comparison, err error) {
	seed := f.seed
	for n := uint64(0); n < uint64(f.seeds) && (best == nil || best.Outside > 0); n++ {
		if s, err = s.WithSeed(f.seed + n); err != nil {
			return nil, err
		}
		run, err := w.Replay(s.Config, tolerance, func(cfg *sim.Config) (*watch.Record, error) { return observed(ctx, cfg, choice) })
		if err != nil {
			return nil, err
		}
		if c := w.Compare(run, tolerance); best == nil || c.Outside < best.Outside {
			best, seed = c, f.seed+n
		}
	}
	switch {
	case f.seeds > 1 && best.Outside == 0:
		best.Notes = append(best.Notes, fmt.Sprintf("seed %d is the first match, starting from %d", seed, f.seed))
	case f.seeds > 1:
		best.Notes = append(best.Notes, fmt.Sprintf("of %d seeds from %d on, seed %d is the closest", f.seeds, f.seed, seed))
	}
	if s.Config.Timing.Name == sim.Instant.Name {
		best.Notes = append(best.Notes, "the timing of the scenario is instant, but the control plane of a cluster takes time: see timing: kubernetes")
	}
	return best, nil
}

// observed runs a policy and returns its API events. It returns early on cancellation.
func observed(ctx context.Context, cfg *sim.Config, choice study.Choice) (r *watch.Record, err error) {
	done := make(chan error, 1)
	go func() {
		done <- study.Guard(choice.Label, cfg.Seed, func() (err error) {
			r, err = watch.FromRun(cfg, choice.New())
			return err
		})
	}()
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case err := <-done:
		return r, err
	}
}

func (f *validateFlags) check() (tolerance watch.Tolerance, err error) {
	if len(f.against) == 0 {
		return tolerance, fmt.Errorf("trace validate: expected --against with a kubectl watch log")
	}
	if tolerance, err = watch.ParseTolerance(f.tolerance); err != nil {
		return tolerance, fmt.Errorf("--tolerance: %w", err)
	}
	return tolerance, nil
}

func (f *validateFlags) choose(s *scenario.Scenario) (study.Choice, error) {
	if f.policy != "" {
		if err := s.Select([]string{f.policy}); err != nil {
			return study.Choice{}, err
		}
	}
	choices := study.Choices(s)
	if len(choices) != 1 {
		return study.Choice{}, fmt.Errorf("the scenario has the policies %s: expected --policy with the one that the cluster runs", strings.Join(study.Labels(choices), ", "))
	}
	return choices[0], nil
}

// watched reads the cluster's watch logs.
func (f *validateFlags) watched(cmd *cobra.Command, s *scenario.Scenario) (*watch.Watched, error) {
	w := watch.Watch{Namespace: f.namespace}
	for _, name := range f.against {
		if err := readWatch(cmd, &w, name); err != nil {
			return nil, err
		}
	}
	var ids []string
	for i := range s.Config.NumJobs() {
		ids = append(ids, s.Config.Job(i).ID)
	}
	out, err := w.Record(ids)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", strings.Join(f.against, ", "), err)
	}
	return out, nil
}

func readWatch(cmd *cobra.Command, w *watch.Watch, name string) error {
	in, err := openInput(cmd, name)
	if err != nil {
		return err
	}
	defer in.Close()
	return w.Read(name, in)
}

func (f *validateFlags) write(w io.Writer, v *validation) error {
	if f.format == "json" {
		return tableprint.WriteJSON(w, v)
	}
	return v.writeText(w, f.all)
}
