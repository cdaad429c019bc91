package cli

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/importer/slurm"
	"github.com/spf13/cobra"
)

func newClusterDump() *cobra.Command {
	var out string
	var kubectl kubernetes.Kubectl
	var ofSlurm slurmDumpFlags
	cmd := &cobra.Command{
		Use:   "dump [--slurm] --out DIR",
		Short: "How do I save the state of my cluster for gangplan?",
		Long: `Save a cluster's nodes, pods, Jobs, devices, queues and the configurations of Kueue, Volcano and
YuniKorn for cluster import. The command
runs only kubectl get, and skips resources that are not installed or that you may not list.
The files have no environment variables, commands, arguments, volumes or
submitters, and only the annotations and messages of schedulers. Finished jobs expire, so dump regularly.
The folder keeps the jobs of the earlier dumps.

With --slurm it saves the nodes, the queue, the site's rules and the log of jobs. It runs only scontrol show,
squeue, sacctmgr show, sshare and sacct, and goes on if one is refused. Of each job's command it keeps only
the scheduling options.`,
		Example: "  gangplan cluster dump --out dump\n  gangplan cluster import dump --out mine\n  gangplan cluster dump --slurm --since 90d --anonymize --out dump",
		Args:    noArguments("the folder is given as --out"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if out == "" {
				return errors.New("cluster dump: expected --out DIR")
			}
			if err := ofSlurm.check(cmd); err != nil {
				return err
			}
			if ofSlurm.on {
				return ofSlurm.dump(cmd, out)
			}
			for _, name := range []string{"kubeconfig", "context"} {
				if f := cmd.Flag(name); f.Changed {
					kubectl.Flags = append(kubectl.Flags, "--"+name+"="+f.Value.String())
				}
			}
			kubectl.Log = cmd.ErrOrStderr()
			rows, err := kubectl.Dump(cmd.Context(), out)
			if err != nil {
				return err
			}
			return describeDump(cmd, out, []string{"resource", "objects"}, rows, kubectl.Gaps(out, rows))
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&out, "out", "", "folder for the files")
	flags.StringVar(&kubectl.Program, "kubectl", "kubectl", "the program to run")
	flags.String("kubeconfig", "", "passed to kubectl")
	flags.String("context", "", "passed to kubectl")
	flags.StringVar(&kubectl.KueueNamespace, "kueue-namespace", "kueue-system", "namespace of Kueue's manager and its configuration")
	flags.BoolVar(&ofSlurm.on, "slurm", false, "dump a Slurm cluster")
	flags.StringVar(&ofSlurm.since, "since", "30d", "Slurm: start of the log, as a time before now or a date in UTC")
	flags.BoolVar(&ofSlurm.anonymize, "anonymize", false, "Slurm: replace the names of users, accounts, jobs, nodes and the like by numbers")
	return cmd
}

type slurmDumpFlags struct {
	on, anonymize bool
	since         string
}

// check refuses the flags of the other kind of cluster. Ignoring --anonymize would give names away.
func (f *slurmDumpFlags) check(cmd *cobra.Command) error {
	foreign, problem := []string{"since", "anonymize"}, "needs --slurm"
	if f.on {
		foreign, problem = []string{"kubectl", "kubeconfig", "context", "kueue-namespace"}, "is for Kubernetes, and not for --slurm"
	}
	for _, name := range foreign {
		if cmd.Flag(name).Changed {
			return fmt.Errorf("cluster dump: --%s %s", name, problem)
		}
	}
	return nil
}

func (f *slurmDumpFlags) start() (time.Time, error) {
	now := time.Now()
	start, err := time.Parse(time.DateOnly, f.since)
	if ns, notSpan := duration.Parse(f.since); notSpan == nil {
		start, err = now.Add(-time.Duration(ns)), nil
	}
	if err != nil || !start.Before(now) || start.Year() < 1971 {
		return start, fmt.Errorf("--since %q: expected a time such as 30d, or a past date such as 2026-03-01", f.since)
	}
	return start, nil
}

func (f *slurmDumpFlags) dump(cmd *cobra.Command, out string) error {
	since, err := f.start()
	if err != nil {
		return err
	}
	rows, notes, err := slurm.Dump{Since: since, Anonymize: f.anonymize}.Write(cmd.Context(), out)
	if err != nil {
		return err
	}
	return describeDump(cmd, out, []string{"file", "size"}, rows, notes)
}

// describeDump prints what a dump has written into the folder out.
func describeDump(cmd *cobra.Command, out string, header []string, rows [][]string, notes []string) error {
	grid := tableprint.Grid{Title: "wrote " + out, Words: 1, Header: header, Rows: rows}
	if err := grid.Write(cmd.OutOrStdout(), "table"); err != nil {
		return err
	}
	p := &tableprint.Printer{W: cmd.OutOrStdout()}
	p.Section("notes", notes)
	return p.Err
}

// anonymizeSlurm writes the files in paths without their names below out, and returns that folder.
func anonymizeSlurm(paths []string, out string, gpus int) (dir string, notes []string, err error) {
	if out == "" || len(paths) > 1 {
		return "", nil, errors.New("--anonymize: expected one folder to read, and --out DIR")
	}
	files, err := slurm.Read(paths[0])
	if files == nil {
		return "", nil, cmp.Or(err, errors.New("--anonymize is for the files of Slurm: for other jobs, use gangplan trace convert --anonymize"))
	}
	s, err := files.Start(out, gpus) // errors name the user's own files, and nothing is written
	if err != nil {
		return "", nil, err
	}
	if err := s.CheckSave(staging.Import); err != nil {
		return "", nil, err
	}
	dir = filepath.Join(out, "dump")
	notes, err = files.WriteAnonymous(dir)
	return dir, notes, err
}
