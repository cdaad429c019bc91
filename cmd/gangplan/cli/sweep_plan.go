package cli

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/study/launch"
	"github.com/gangplan/gangplan/internal/study/sweep/runner"
)

type planFlags struct {
	sweepFlags
	job launch.Job
}

func newSweepPlan() *cobra.Command {
	var f planFlags
	cmd := &cobra.Command{
		Use:   "plan -f study.yaml",
		Short: "What will a study run, and how do I spread it over machines?",
		Long: `List a study's cells and their shards. With -o, generate a launcher that runs and merges the
shards: a Kubernetes Indexed Job with a Kueue queue label, a Slurm array, an xargs script or a
GitHub workflow.`,
		Example: `  gangplan sweep plan -f study.yaml --shards 6
  gangplan sweep plan -f study.yaml --shards 6 -o slurm | bash
  gangplan sweep plan -f study.yaml --shards 6 -o indexed-job --image registry/gangplan --claim traces | kubectl apply -f -`,
		Args: noArguments("the study is given as -f"),
		RunE: func(cmd *cobra.Command, _ []string) error { return f.run(cmd) },
	}
	cmd.Flags().StringVarP(&f.start.file, "file", "f", "", "path of the study as the shards see it")
	formatVar(cmd, &f.format, append([]string{"table", "csv"}, launch.Formats()...)...)
	cmd.Flags().StringArrayVar(&f.targets, "target", nil, "upper bound on a wait or a delay for the launcher's merge, as in 'p95<=2h'; default from the study")
	f.addJob(cmd)
	return cmd
}

func (f *planFlags) addJob(cmd *cobra.Command) {
	flags, j := cmd.Flags(), &f.job
	flags.StringVar(&j.Out, "out", "results", "folder for cells and results that the shards share")
	countVar(flags, &j.Shards, "shards", 0, 1, "number of shards; default 8, at most one per run")
	countVar(flags, &j.CPUs, "parallel", 1, 1, "concurrent runs and processors per shard")
	countVar(flags, &j.Retry, "retry", 3, 0, "retries per shard")
	flags.StringVar(&j.Name, "name", "", "name of the job; default from the study")
	flags.StringVar(&j.Image, "image", "gangplan", "indexed-job: image, as built from the Containerfile")
	flags.StringVar(&j.Memory, "memory", "2Gi", "indexed-job: memory of each shard")
	flags.StringVar(&j.Claim, "claim", "gangplan", "indexed-job: volume claim that holds the study and gets the results")
	flags.StringVar(&j.Queue, "queue-name", "default", "indexed-job: LocalQueue of Kueue; empty for none")
	flags.StringVar(&j.Namespace, "namespace", "", "indexed-job: namespace; default the current one")
	flags.StringVar(&j.Partition, "partition", "", "slurm: partition; default from the cluster")
	countVar(flags, &j.Workers, "workers", 4, 1, "xargs: concurrent shards")
}

func (f *planFlags) run(cmd *cobra.Command) error {
	if err := requireFlags(cmd, "file"); err != nil {
		return err
	}
	s, err := f.readStudy(cmd)
	if err != nil {
		return err
	}
	p, err := runner.NewPlan(cmd.Context(), s, version(), 0)
	if err != nil {
		return err
	}
	if err := f.setTargets(cmd.Context(), p, s); err != nil {
		return err
	}
	if f.job.Shards, err = p.Shards(f.job.Shards); err != nil {
		return fmt.Errorf("--shards: %w", err)
	}
	if !slices.Contains(launch.Formats(), f.format) {
		return p.Cells(f.job.Shards).Write(cmd.OutOrStdout(), f.format)
	}
	f.job.Study, f.job.Name = f.start.file, cmp.Or(f.job.Name, launch.Name(p.Name()))
	f.job.Module, f.job.Version, f.job.Flags = module, version(), limits.Args()
	for _, target := range f.targets {
		f.job.Flags = append(f.job.Flags, "--target", target)
	}
	if warning := f.job.Warning(f.format); warning != "" {
		fmt.Fprintf(cmd.ErrOrStderr(), "gangplan: warning: %s\n", warning)
	}
	return f.job.Write(cmd.OutOrStdout(), f.format)
}
