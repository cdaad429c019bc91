package cli

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/importer/input"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/traces"
)

// inputFolder, within that of --out, has the inputs that a command makes itself, such as the import of a dump.
const inputFolder = "input"

// withDump runs a command, after importing its input if that is a dump. out is as in withInput.
func (f *inputFlags) withDump(cmd *cobra.Command, out string, run func(*cobra.Command) error) error {
	f.takeDumpFromNodes(cmd)
	if f.dump == "" {
		return run(cmd)
	}
	return f.withInput(out, f.importDump, func() error { return run(cmd) })
}

// takeDumpFromNodes reads LOG --nodes DUMP as DUMP --trace LOG, if the dump describes a scheduler of Kubernetes. It does not if
// other flags state the queues, or if the policy or the log is that of a batch scheduler, which may run on Kubernetes' nodes.
func (f *inputFlags) takeDumpFromNodes(cmd *cobra.Command) {
	statesQueues := f.quotas != "" || f.manifests.path != "" || slices.ContainsFunc(slices.Concat(f.set, variedAxes(cmd)), listsQueues)
	policy := file.PolicyName(namedPolicy(cmd))
	namesBatch := policy == scenario.Batch || policy == scenario.PreemptingBatch
	if !f.startsFromLog() || statesQueues || namesBatch || !input.DescribesScheduler(f.nodes) {
		return
	}
	if log := f.readLog(); policy != "" || log == nil || !scenario.IsBatchFormat(log.Format) {
		f.dump = f.nodes
	}
}

func (f *inputFlags) importDump(dir string) (err error) {
	f.file = filepath.Join(dir, input.ScenarioFile)
	f.imported, f.pending, err = input.ImportDump(f.dump, dir, f.read.encoding, f.logPeriod())
	return err
}

// logPeriod returns the kube.LogPeriod of the input's log. That of a pipe is unknown, since the command still has to read it.
func (f *inputFlags) logPeriod() kube.LogPeriod {
	if f.trace == "" {
		return nil
	}
	return sync.OnceValue(func() (period kube.Period) {
		if log := f.readLog(); log != nil {
			period = kube.PeriodOf(log.Began(), log.Jobs)
		}
		return period
	})
}

// readLog returns nil for a pipe, and for an invalid log, which the command reports when it reads that.
func (f *inputFlags) readLog() (log *traces.Trace) {
	paths, err := f.logs()
	if err != nil || slices.Contains(paths, "-") || !canBeReadAgain(paths) {
		return nil
	}

	// Only standard input needs a command.
	invalid := f.read.withLogs(nil, paths, func(first traces.File, o traces.Options) (err error) {
		log, err = traces.Read(first.Content, first.Name, f.read.trace.Format, o)
		return err
	})
	if invalid != nil {
		return nil
	}
	return log
}

// withInput runs a command on an input that prepare writes into a folder. The scenarios that the command writes
// into out name its files, so the folder lies there, as a draft until they are saved. If out is "", it is temporary.
func (f *inputFlags) withInput(out string, prepare func(dir string) error, run func() error) (err error) {
	if out == "" {
		dir, err := os.MkdirTemp("", "gangplan-input-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(dir)
		if err := prepare(dir); err != nil {
			return err
		}
		return run()
	}
	f.draft, err = staging.NewDraft(out, inputFolder, prepare)
	if err != nil {
		return err
	}
	err = f.draft.Named(run())
	return errors.Join(err, f.draft.Discard())
}

// isDumpWithLog reports whether the input is a dump, and its scenario has finished jobs. Manifests beside a log count as one.
func (f *inputFlags) isDumpWithLog(imported *file.File) bool {
	return (f.dump != "" || f.manifests.path != "") && imported.Workload.Trace != nil
}
