package cli

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/importer/slurm"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/launch"
)

// readFlags say how a trace is read. Each is a field of workload.trace.
type readFlags struct {
	trace    file.Trace
	columns  []string
	duration string
}

// textFlag is a flag that sets a field of workload.trace to a string.
type textFlag struct {
	to                 *string
	name, field, usage string
}

func (f *readFlags) textFlags() []textFlag {
	t := &f.trace
	return []textFlag{
		{&t.Format, "format", "format", "format of the trace; default by its content"},
		{&t.Timezone, "timezone", "timezone", "zone of dates without an offset, such as Europe/Berlin"},
		{&t.DateOrder, "date-order", "dateOrder", "day-first or month-first, if the dates do not show it"},
		{&t.Decimal, "decimal", "decimal", "point or comma, if the numbers do not show it"},
		{&t.Sheet, "sheet", "sheet", "sheet of a workbook"},
		{&t.Arrivals, "arrivals", "arrivals", "replace the submissions, as by synthetic:poisson:60/h"},
		{&f.duration, "duration", "duration", "run time of Kubernetes objects that give none"},
	}
}

func (f *readFlags) add(flags *pflag.FlagSet) {
	for _, t := range f.textFlags() {
		flags.StringVar(t.to, t.name, "", t.usage)
	}
	flags.StringArrayVar(&f.columns, "columns", nil, "columns of the trace, as submit=Queued,duration_minutes=Runtime; a number is a constant")
	flags.BoolVar(&f.trace.GPUJobsOnly, "gpu-jobs-only", false, "leave out jobs without GPUs")
	flags.BoolVar(&f.trace.SkipBadRows, "skip-bad-rows", false, "leave out and count the rows that would be errors")
	flags.BoolVar(&f.trace.ArrivalsOnly, "arrivals-only", false, "the pods of an openb trace never end")
}

// nextPair finds a comma that is not part of a column's name.
var nextPair = regexp.MustCompile(`, ?(\w+=)`)

func (f *readFlags) parseColumns() (columns map[string]string, err error) {
	for pair := range strings.Lines(nextPair.ReplaceAllString(strings.Join(f.columns, "\n"), "\n$1")) {
		field, column, _ := strings.Cut(strings.TrimSpace(pair), "=")
		if field == "" || column == "" {
			return nil, fmt.Errorf("--columns %q: expected FIELD=COLUMN, such as gpus=Cards", strings.TrimSpace(pair))
		}
		if columns == nil {
			columns = map[string]string{}
		}
		columns[field] = column
	}
	return columns, nil
}

// startFlags make a scenario, or change one.
type startFlags struct {
	read         readFlags
	trace, nodes string
	moreLogs     []string // further files or folders of the log
	quotas       string   // as in --quotas, for the commands that have it
	set          []string
	warm         bool // the command asks for a warm start, which a --set can still undo
	isToday      bool // --set describes the logged cluster, and asks no what-if
}

func (f *startFlags) add(flags *pflag.FlagSet) {
	flags.Var(&logFlag{start: f}, "trace", logUsage+"; - reads standard input")
	flags.StringVar(&f.nodes, "nodes", "", "the cluster: 32x8 is 32 nodes of 8 GPUs, 4x8x8 the same in 4 racks; or a file of nodes")
	flags.StringArrayVar(&f.set, "set", nil, "override a field of the scenario, as path=value; may be repeated")
	f.read.add(flags)
}

// changes returns the flags as overrides of a scenario in the folder dir.
func (f *startFlags) changes(dir string) (*quickstart.Changes, error) {
	const trace = "workload.trace."
	c := &quickstart.Changes{AreWhatIfs: !f.isToday}
	if f.trace != "" {
		logs, err := f.logs()
		if err != nil {
			return nil, err
		}
		c.SetTrace(logs, dir)
	}
	if f.nodes != "" {
		c.SetNodes(f.nodes, dir)
	}
	for _, t := range f.read.textFlags() {
		if *t.to != "" {
			c.Set("--"+t.name, trace+t.field, strconv.Quote(*t.to))
		}
	}
	if f.read.trace.GPUJobsOnly {
		c.Set("--gpu-jobs-only", trace+"gpuJobsOnly", "true")
	}
	if f.read.trace.SkipBadRows {
		c.Set("--skip-bad-rows", trace+"skipBadRows", "true")
	}
	if f.read.trace.ArrivalsOnly {
		c.Set("--arrivals-only", trace+"arrivalsOnly", "true")
	}
	columns, err := f.read.parseColumns()
	for _, field := range slices.Sorted(maps.Keys(columns)) {
		c.Set("--columns", trace+"columns."+field, strconv.Quote(columns[field]))
	}
	if f.warm {
		c.Set("--set", "workload.start", "warm")
	}
	for _, s := range f.set {
		path, value, ok := strings.Cut(s, "=")
		if !ok {
			return nil, fmt.Errorf("--set %q: expected path=value, such as scale.load=1.5", s)
		}
		c.Set("--set", path, value)
	}
	return c, err
}

// evaluator serves the commands that run many variants. Its base is the scenario in a file with the
// flags applied or, without a name, one for --trace.
func (f *startFlags) evaluator(cmd *cobra.Command, name string) (e *study.Evaluator, err error) {
	e = &study.Evaluator{Dir: filepath.Dir(name)}
	e.Base, err = f.file(cmd, name, &e.Traces)
	return e, err
}

// file returns the base of an evaluator. A log that it has to read stays in the cache.
func (f *startFlags) file(cmd *cobra.Command, name string, cache *workload.Traces) (*file.File, error) {
	command := commandName(cmd)
	switch {
	case f.trace == "-":
		return nil, fmt.Errorf("%s: --trace -: expected a file, since the log is read more than once", command)
	case name == "" && f.trace == "":
		return nil, fmt.Errorf("%s: expected -f scenario.yaml, or --trace FILE with --nodes", command)
	case name == "":
		start, err := f.generate(cmd, ".", cache)
		if err != nil {
			return nil, err
		}
		start.Keep(start.Simplifications().Strings()...)
		return start.File()
	}
	return f.changed(cmd, name)
}

// changed reads the scenario of -f, and applies the flags to it.
func (f *startFlags) changed(cmd *cobra.Command, name string) (*file.File, error) {
	if err := checkNotALog(cmd, name); err != nil {
		return nil, err
	}
	changes, err := f.changes(filepath.Dir(name))
	if err != nil {
		return nil, err
	}
	parsed, err := readScenario(cmd, name)
	if err != nil {
		return nil, err
	}
	return changes.Apply(parsed)
}

// checkLasting refuses an input that a written scenario could not name, such as <(zcat jobs.csv.gz).
func (f *startFlags) checkLasting(cmd *cobra.Command) error {
	type given struct{ flag, path string }
	more := lists.Map(f.moreLogs, func(path string) given { return given{"trace", path} })
	for _, input := range append(more, given{"trace", f.trace}, given{"nodes", f.nodes}) {
		info, err := os.Stat(input.path)
		isPipe := err == nil && !info.Mode().IsRegular() && !info.IsDir()
		isDescriptor := input.path == "/dev/stdin" || filepath.Dir(input.path) == "/dev/fd"
		if isPipe || isDescriptor {
			return fmt.Errorf("%s: --%s %s: expected a file, which the scenario can name", commandName(cmd), input.flag, input.path)
		}
	}
	return nil
}

// checkNotALog explains a job log that was given as -f.
func checkNotALog(cmd *cobra.Command, name string) error {
	if !isTableOfJobs(name) {
		return nil
	}
	command := commandName(cmd)
	if cmd.Flags().Lookup("trace") == nil {
		command = "init"
	}
	return fmt.Errorf("%s: -f %s: expected a scenario; for a job log, run `gangplan %s --trace %s --nodes 32x8` with your nodes",
		commandName(cmd), name, command, launch.ShellLine([]string{name}))
}

// generate makes a scenario of the flags alone.
func (f *startFlags) generate(cmd *cobra.Command, dir string, cache *workload.Traces) (*quickstart.Start, error) {
	if f.nodes == "" {
		return nil, f.lacksNodes(cmd)
	}
	c, err := f.changes(dir)
	if err != nil {
		return nil, err
	}
	s, err := quickstart.New(c, dir, cache)
	logs, _ := f.logs() // changes has checked them
	return s, f.read.withHint(cmd, logs, f.nodes, err)
}

// scenario returns the scenario in a file with the flags applied, or without a file the
// generated one.
func (f *startFlags) scenario(cmd *cobra.Command, name string) (*scenario.Scenario, error) {
	if name == "" {
		s, err := f.generate(cmd, ".", &workload.Traces{Stdin: cmd.InOrStdin()})
		if err != nil {
			return nil, err
		}
		return s.Scenario, nil
	}
	dir := filepath.Dir(name)
	file, err := f.changed(cmd, name)
	switch {
	case err != nil:
		return nil, err
	case file.Workload.Trace == nil || file.Workload.Trace.File != "-":
		return scenario.Resolve(file, dir)
	case name == "-":
		return nil, errors.New("standard input can hold the scenario or the trace, not both")
	}
	return scenario.ResolveSharing(file, dir, &workload.Traces{Stdin: cmd.InOrStdin()})
}

func newInit() *cobra.Command {
	var f startFlags
	var out string
	cmd := &cobra.Command{
		Use:   "init --trace FILE --nodes 32x8",
		Short: "Write a commented scenario and a study for a job log",
		Long: `Write scenario.yaml, which is what run simulates with the same flags but has a warm start for a
log, and study.yaml, which varies its demand. Without --trace the workload is synthetic.`,
		Example: "  gangplan init --trace jobs.csv --nodes 32x8\n  gangplan sweep -f study.yaml --out results",
		Args:    inputArgument(nil, &f),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if f.trace == "-" {
				return errors.New("init: --trace -: expected a file, which the scenario can name")
			}
			if err := f.checkLasting(cmd); err != nil {
				return err
			}
			if f.trace != "" {
				f.warm = true
			}
			f.isToday = true
			s, err := f.generate(cmd, out, nil)
			if err != nil {
				return err
			}
			files, err := s.Save(staging.Init)
			if err != nil {
				return err
			}
			return startAnswer(s, files, nil).Write(cmd.OutOrStdout(), "table")
		},
	}
	f.add(cmd.Flags())
	cmd.Flags().Lookup("trace").Usage = logUsage
	cmd.Flags().StringVar(&out, "out", ".", "folder to write into")
	return cmd
}

// importSlurm returns nil if path has no files of Slurm.
func importSlurm(path, dir, levels string, gpus int, morePaths ...string) (*quickstart.Start, []string, error) {
	files, err := slurm.Read(path)
	if files == nil {
		return nil, nil, err
	}
	if len(morePaths) > 0 {
		return nil, nil, errors.New("only dumps of Kubernetes add up: put the files of a Slurm cluster into one folder")
	}
	if levels != "" {
		return nil, nil, errors.New("--levels names labels of Kubernetes: Slurm's levels come from topology.conf")
	}
	s, err := files.Start(dir, gpus)
	return s, files.Notes.Strings(), err
}
