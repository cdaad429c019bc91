package cli

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/review/htmlreport"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/progress"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/testdata"
)

type decisionFlags struct {
	todayFlags
	dump                      string
	headroom, growth, perHour string
	targets, forbid           []string
	parallel                  int

	input    *staging.Draft     // nil unless the plan makes its own input for --out
	imported *kubernetes.Import // nil unless the input is a dump of Kubernetes
}

func newPlan() *cobra.Command {
	var f decisionFlags
	cmd := &cobra.Command{
		Use:   "plan (LOG --nodes 32x8 | -f scenario.yaml | DUMP) [--out DIR]",
		Short: "Decide what to change and what to buy, on one screen and one page",
		Long: `Compare the simulation with the log's own waits, look for changes of the scheduler, and find the
fewest nodes without and with them. The answer is one decision, which may be that the log cannot tell.
DUMP is a folder of cluster dump. --out gets plan.html, the patches, and the results of the steps.
gangplan applies nothing. See docs/guides/plan.md.`,
		Example: `  gangplan plan jobs.csv --nodes 32x8 --policy kueue --quotas llm=160,vision=96 --out plan
  gangplan plan dump --target 'p95<=2h' --price '2.50 USD' --growth 5% --out plan`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 && isFolder(args[0]) && !isFolderOfLogs(args[0]) {
				f.dump = args[0]
				return nil
			}
			return inputArgument(&f.file, &f.start.startFlags)(cmd, args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error { return f.run(cmd) },
	}
	f.addInput(cmd, ", or backfill for a log alone")
	f.start.addAcceptLoad(cmd.Flags())
	f.add(cmd)
	return cmd
}

// add adds the flags that do not describe the site.
func (f *decisionFlags) add(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringArrayVar(&f.targets, "target", nil, "upper bound on a wait or a delay; default 'p95<=30m'")
	flags.StringSliceVar(&f.forbid, "forbid", nil, "changes to leave out, as in advise")
	flags.StringVar(&f.headroom, "headroom", "20%", "the room for growth that the answer offers beside the fewest nodes")
	flags.StringVar(&f.growth, "growth", "0%", "monthly growth of demand; gives the month in which the target breaks")
	flags.StringVar(&f.perHour, "price", "", "price of one GPU for one hour, such as 2.50 or '2.50 USD'")
	flags.StringVar(&f.out, "out", "", "folder for plan.html, the patches and the results of the steps")
	countVar(flags, &f.parallel, "parallel", 0, 0, "concurrent runs; 0 is one per processor")
	formatVar(cmd, &f.format, plan.Formats()...)
}

// The made-up month of `demo plan`, and a target that its record can confirm.
const (
	demoLog    = "month.csv"
	demoTarget = "p95<=6h"
)

func newDemoPlan() *cobra.Command {
	f := decisionFlags{todayFlags: todayFlags{policy: "gang"}}
	f.start.nodes, f.start.quotas = "3x4x8", "llm=48,speech=16,vision=32"
	cmd := &cobra.Command{
		Use:     "plan [--out DIR]",
		Short:   "Plan a made-up month of three teams under Kueue",
		Example: "  gangplan demo plan --price '2.50 USD' --out plan",
		Args:    noArguments("a log of your own is for gangplan plan"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if f.targets == nil {
				f.targets = []string{demoTarget}
			}
			log, err := testdata.Demos.ReadFile("demos/" + demoLog)
			if err != nil {
				return err
			}
			return f.findWithInput(cmd, func(dir string) error {
				f.start.trace = filepath.Join(dir, demoLog)
				return staging.WriteFiles(dir, []staging.File{{Name: demoLog, Data: log}})
			})
		},
	}
	f.add(cmd)
	cmd.Flags().Lookup("target").Usage = "upper bound on a wait or a delay; default '" + demoTarget + "'"
	return cmd
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// findWithInput plans an input that prepare writes into a folder. The written scenarios name its files, so the
// folder lies in that of --out, as a draft until the plan is saved. Without --out it is temporary.
func (f *decisionFlags) findWithInput(cmd *cobra.Command, prepare func(dir string) error) error {
	if f.out == "" {
		dir, err := os.MkdirTemp("", "gangplan-plan-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(dir)
		if err := prepare(dir); err != nil {
			return err
		}
		return f.find(cmd)
	}
	input, err := staging.NewDraft(f.out, plan.InputFolder, prepare)
	if err != nil {
		return err
	}
	f.input = input
	err = input.Named(f.find(cmd))
	return errors.Join(err, input.Discard())
}

func (f *decisionFlags) run(cmd *cobra.Command) error {
	if f.dump == "" {
		return f.find(cmd)
	}
	if f.file != "" {
		return fmt.Errorf("plan: unexpected %q: -f gives %s already", f.dump, f.file)
	}
	if written := filepath.Join(f.dump, advise.ScenarioFile); !isAbsent(written) { // the folder of an import or a step
		f.file = written
		return f.find(cmd)
	}
	return f.findWithInput(cmd, func(dir string) error {
		f.file = filepath.Join(dir, advise.ScenarioFile)
		return f.importDump(dir)
	})
}

func isAbsent(path string) bool {
	_, err := os.Stat(path)
	return errors.Is(err, os.ErrNotExist)
}

// importDump does what cluster import does without further flags.
func (f *decisionFlags) importDump(dir string) error {
	site, _, err := importSlurm(f.dump, dir, "", 0)
	if err != nil {
		return err
	}
	if site != nil {
		_, err = site.Save(staging.Import)
		return err
	}
	f.imported, err = importCluster([]string{f.dump}, "", "")
	if err != nil {
		return err
	}
	_, err = f.imported.Save(dir)
	return err
}

var pricePattern = regexp.MustCompile(`^(\d+(?:\.\d+)?) *([A-Za-z]{3})?$`)

func (f *decisionFlags) question(cmd *cobra.Command) (q *plan.Question, err error) {
	q = &plan.Question{LogAlone: f.file == "", Targets: f.targets, Forbid: f.forbid, AcceptLoad: f.start.acceptLoad, Parallel: f.parallel}
	q.Headroom, err = size.ParsePercent("--headroom", f.headroom)
	if err != nil {
		return nil, err
	}
	q.Growth, err = size.ParsePercent("--growth", f.growth)
	if err != nil {
		return nil, err
	}
	price := pricePattern.FindStringSubmatch(f.perHour)
	if f.perHour != "" && price == nil {
		return nil, fmt.Errorf("--price %s: expected the price of one GPU for one hour, such as 2.50 or '2.50 USD'", f.perHour)
	}
	q.Policy = func(s *scenario.Scenario) error {
		if err := f.selectToday(cmd, s, true); err != nil || f.out == "" {
			return err
		}
		return plan.CheckOut(f.out, s.Policies[0].Name)
	}
	q.Evaluator, err = f.start.evaluator(cmd, f.file)
	if err == nil && price != nil {
		q.Evaluator.Base, err = withPrice(q.Evaluator.Base, price[1], price[2])
	}
	return q, err
}

// withPrice gives all owned GPUs one price. Pools and offers keep theirs, and so the scenario's currency.
func withPrice(base *file.File, gpuHour, currency string) (*file.File, error) {
	stated := file.Or(base.Prices, file.Prices{}).Currency
	if keepsPrices := len(base.Rented)+len(base.Offers) > 0; keepsPrices && stated != "" {
		if currency != "" && !strings.EqualFold(currency, stated) {
			return nil, fmt.Errorf("--price is in %s, but the scenario's pools and offers are in %s: expected a price in %[2]s", currency, stated)
		}
		currency = stated
	}
	prices, err := file.Set("--price", "prices", fmt.Sprintf("{currency: %q, gpuHour: {default: %s}}", currency, gpuHour))
	if err != nil {
		return nil, err
	}
	return base.With(prices)
}

// find plans the log or the scenario of the flags.
func (f *decisionFlags) find(cmd *cobra.Command) error {
	if err := f.checkScenarios(cmd, plan.Scenarios(f.out)...); err != nil {
		return err
	}
	meter := progress.Start(cmd.ErrOrStderr(), "loading")
	defer meter.Stop()
	q, err := f.question(cmd)
	if err != nil {
		return err
	}
	q.Progress = meter.Set
	found, err := plan.Find(cmd.Context(), q)
	meter.Stop()
	if err != nil {
		return err
	}
	f.addDump(found)
	found.Version = version()
	wrote, err := f.write(cmd, found)
	if err != nil {
		return err
	}
	return f.show(cmd, found, found.Answer(), wrote, f.next(cmd, found))
}

// write returns the words for the files in the folder of --out.
func (f *decisionFlags) write(cmd *cobra.Command, found *plan.Plan) (string, error) {
	if f.out == "" {
		return "", nil
	}
	stored := *found
	stored.Command = commandLine(cmd)
	page, err := htmlreport.Plan(&stored)
	if err != nil {
		return "", err
	}
	var html bytes.Buffer
	if err := page.Write(&html); err != nil {
		return "", err
	}
	if err := stored.Save(f.out, html.Bytes(), f.input); err != nil {
		return "", err
	}
	wrote := filepath.Join(f.out, plan.Page)
	if found.HasPatches() {
		wrote += ", and the changes in " + filepath.Join(f.out, plan.AdviceFolder)
	}
	return wrote, nil
}

// next returns the next command. It guesses no limit or price, and never accepts a load for the user.
func (f *decisionFlags) next(cmd *cobra.Command, found *plan.Plan) []string {
	today := plan.Scenarios(f.out)[0]
	switch {
	case found.MoreHistory != nil:
		return nil
	case found.NodesOfLog != "" && f.file == "":
		stays := func(flag string) bool { return flag != "output" && flag != "nodes" }
		return withGivenFlags(cmd, commandName(cmd), stays, "--nodes", found.NodesOfLog)
	case found.ReachableTarget != "":
		stays := func(flag string) bool { return flag != "output" && flag != "target" }
		return withGivenFlags(cmd, commandName(cmd), stays, "--target", found.ReachableTarget)
	case f.out == "":
		return again(cmd, "--out", unusedName("plan"))
	case cmd.Parent().Name() == "demo":
		return planOwnLog()
	case found.Obstacle == plan.UnexplainedWaits, found.Obstacle == plan.Unconfirmed:
		return nextCommand("backtest", "-f", today)
	case found.Kind == plan.CannotTell:
		return nextCommand("run", "-f", today)
	}
	return nil
}
