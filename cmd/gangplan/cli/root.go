package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"runtime/debug"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/launch"
	"github.com/gangplan/gangplan/internal/study/sweep/runner"
)

// The exit codes of every command.
const (
	exitOK          = 0
	exitFailed      = 1 // a gate, a verification or a --strict run failed
	exitUsage       = 2 // usage or bad input
	exitInternal    = 3 // an internal invariant broke, or a user's policy has a bug
	exitInterrupted = 130
)

// errFailed sets exit code 1 for a command that has already printed its result.
var errFailed = errors.New("failed")

// failedIf ends a command that has printed its result.
func failedIf(failed bool) error {
	if failed {
		return errFailed
	}
	return nil
}

// Main runs the command in os.Args and returns the exit code: 0, 1 for a failed gate, 2 for bad
// input, 3 for an internal error, 130 after an interrupt. It handles signals, and ends the
// process itself if an interrupted command does not return.
func Main() int {
	ctx, stop := interruptible()
	defer stop()
	watchMemory(ctx)
	return execute(ctx, os.Args[1:], os.Stdin, os.Stdout, os.Stderr)
}

// running lets one command of Run go at a time, because flags such as --max-jobs set limits of the whole process.
var running = make(chan struct{}, 1)

// Run runs one command line, such as {"run", "jobs.csv", "--nodes", "32x8", "-o", "json"}, and returns the exit code that
// [Main] would. The result goes to out, and errors and progress go to errOut. The file "-" is read from in, which may be nil.
//
// Unlike Main, it handles no signals, does not watch the memory, and never ends the process. Cancel ctx to stop a command.
// Calls from several goroutines run one after the other, and each may use all processors.
func Run(ctx context.Context, args []string, in io.Reader, out, errOut io.Writer) int {
	select {
	case running <- struct{}{}:
		defer func() { <-running }()
	case <-ctx.Done():
		return exitCode(ctx.Err(), args, errOut)
	}
	defer liftLimits()
	defer debug.SetGCPercent(gcPercent()) // a large run lowers it

	// Cobra would take the arguments and the input of the process in place of nil.
	if args == nil {
		args = []string{}
	}
	if in == nil {
		in = strings.NewReader("")
	}
	return execute(ctx, args, in, out, errOut)
}

// gcPercent returns the collector's setting, which the runtime tells only when it is changed.
func gcPercent() int {
	percent := debug.SetGCPercent(100)
	debug.SetGCPercent(percent)
	return percent
}

// execute runs one command line and returns its exit code. Only results go to out.
func execute(ctx context.Context, args []string, in io.Reader, out, errOut io.Writer) int {
	root := newRoot()
	strictHelp(root)
	root.InitDefaultCompletionCmd()
	root.SetFlagErrorFunc(flagError)
	root.SetArgs(args)
	root.SetIn(in)
	root.SetOut(out)
	root.SetErr(errOut)
	err := checkCommand(root, args)
	if err == nil {
		ctx = study.Sharing(ctx, nil)
		defer study.EndSharing(ctx)
		err = root.ExecuteContext(ctx)
	}
	return exitCode(err, args, errOut)
}

func exitCode(err error, args []string, errOut io.Writer) int {
	var broken *study.InternalError
	switch {
	case err == nil:
		return exitOK
	case errors.Is(err, errFailed):
		return exitFailed
	case errors.Is(err, context.Canceled):
		fmt.Fprintf(errOut, "gangplan: %s\n", interruption(err))
		return exitInterrupted
	case errors.As(err, &broken):
		preface := "internal error, please report it: "
		if broken.Source != "" {
			preface = ""
		}
		reproduce := launch.ShellLine(append([]string{program()}, args...))
		fmt.Fprintf(errOut, "%s: %s%v\nreproduce: %s\n%s", filepath.Base(program()), preface, err, reproduce, broken.Stack)
		return exitInternal
	}
	for line := range strings.SplitSeq(err.Error(), "\n") {
		if line = strings.TrimSpace(line); line != "" {
			fmt.Fprintf(errOut, "gangplan: %s\n", line)
		}
	}
	return exitUsage
}

// program returns the command by which the user runs this program. One with policies of its own has another name.
func program() string {
	if extension.IsOwnProgram() {
		return os.Args[0]
	}
	return "gangplan"
}

func interruption(err error) string {
	if stopped, ok := errors.AsType[*runner.Interrupted](err); ok {
		return stopped.Error()
	}
	return "interrupted; nothing was written"
}

func newRoot() *cobra.Command {
	root := &cobra.Command{
		Use:   "gangplan",
		Short: "What should I change in my GPU cluster, and what should I buy?",
		Long: `gangplan replays your job log on a model of your GPU cluster, under kube-scheduler, Kueue, Volcano, YuniKorn or Slurm.
It reports waits, idle GPU-hours, all-reduce slowdowns and requeues.`,
		Example: `  gangplan demo
  # 1. Compare policies.
  gangplan run jobs.csv --nodes 4x8x8 --policy per-pod,gang,gang-topology
  # 2. Sweep and plot.
  gangplan sweep jobs.csv --nodes 32x8 --vary nodes=28,32,36 --out sweep
  # 3. Gate a change of manifests in CI.
  gangplan check --before old --after new --trace jobs.csv --nodes 32x8
  # 4. Plan a purchase.
  gangplan plan jobs.csv --nodes 32x8 --out plan`,
		Version:       version(),
		SilenceUsage:  true,
		SilenceErrors: true,
	}
	addLimits(root.PersistentFlags())
	groupFlags(root)
	addGroup(root, "Begin", newDemo())
	addGroup(root, "Compare policies", newRun(), newCompare(), newPolicies())
	addGroup(root, "Sweep and plot", newSweep(), newPlot(), newReport())
	addGroup(root, "Gate a change in CI", newCheck())
	addGroup(root, "Plan a purchase", newPlan(), newBacktest(), newAdvise(), newSize())
	addGroup(root, "Bring your data", newCluster(), newTrace(), newInit())
	addGroup(root, "Read a result", newExplain(), newDiff())
	addGroup(root, "Study the network and node scoring", newFabric(), newFragmentation())
	addGroup(root, "Check the model", newVerify())
	root.AddCommand(newVersion(), newLimitsTopic(root))
	return root
}

// addGroup adds the commands of one task, which the help lists under its name.
func addGroup(root *cobra.Command, task string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: task, Title: task + ":"})
	for _, cmd := range commands {
		cmd.GroupID = task
		root.AddCommand(cmd)
	}
}

// strictHelp makes `help nosuch` an error, as `nosuch` is.
func strictHelp(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	for _, help := range root.Commands() {
		if help.Name() != "help" {
			continue
		}
		help.Run = nil
		help.RunE = func(_ *cobra.Command, args []string) error {
			on, rest, _ := root.Find(args)
			if len(rest) > 0 {
				return unknownCommand(on, rest[0])
			}
			on.InitDefaultHelpFlag()
			return on.Help()
		}
	}
}

// interruptGrace is the time a command has to stop and report its progress.
const interruptGrace = time.Second

// interruptible returns a context that SIGINT, SIGTERM and SIGHUP cancel. Parsers and blocked reads ignore
// contexts, so after the grace period the process exits as soon as it is not writing files.
func interruptible() (context.Context, context.CancelFunc) {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // a handler would undo nohup
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), signals...)
	disarm := context.AfterFunc(ctx, func() {
		for range time.Tick(interruptGrace) {
			staging.IfIdle(func() {
				fmt.Fprintln(os.Stderr, "\ngangplan: interrupted")
				os.Exit(exitInterrupted)
			})
		}
	})
	return ctx, func() {
		disarm() // stop cancels ctx too, which must not end a process that outlives the command
		stop()
	}
}
