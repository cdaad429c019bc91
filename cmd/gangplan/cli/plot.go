package cli

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/htmlreport"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

type plotFlags struct {
	kind, out, format, title, size string
	target                         string
	list                           bool
	options                        plots.Options
}

func newPlot() *cobra.Command {
	var f plotFlags
	cmd := &cobra.Command{
		Use:   "plot RUN... [--kind KIND] -o FILE",
		Short: "How do I get charts or slides of a stored result?",
		Long: `Draw a result. RUN is a run directory, a folder of runs, or what sweep, plan, size or advise
wrote with --out. The last three have only the kinds review and answer, which is their default.
The extension of FILE selects the format: svg, png or pdf. A review is a PDF or, with the
extension md, Markdown with its charts in a folder beside it, which pandoc turns into PowerPoint.
A review takes several folders of one log, such as a plan and two sweeps.
Equal results give equal bytes.

Kinds:
` + kindList(),
		Example: `  gangplan run -f scenario.yaml --out runs
  gangplan plot runs --kind review -o review.pdf
  gangplan plot runs --kind review -o review.md && pandoc review.md -o review.pptx
  gangplan plot runs -o summary.png
  gangplan plot runs --kind answer -o slide.png
  gangplan plot plan -o slide.pdf
  gangplan plot runs --kind wait-cdf -o waits.svg
  gangplan plot runs/gang runs/per-pod --kind ledger -o ledger.pdf
  gangplan plot sweep --kind sweep-curve --x timeout --metric requeues -o requeues.png`,
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args) },
	}
	f.add(cmd)
	return cmd
}

func (f *plotFlags) add(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&f.kind, "kind", plots.DefaultKind, "kind of plot; see --list")
	flags.BoolVar(&f.list, "list", false, "list the kinds")
	flags.StringVarP(&f.out, "output", "o", "", "file to write; - is standard output")
	flags.StringVar(&f.format, "format", "", "svg, png or pdf, or md for a review; default from the file extension")
	flags.StringVar(&f.title, "title", "", "replace the title")
	flags.StringVar(&f.size, "size", "", "width x height in inches, such as 8x4.5")
	flags.StringVar(&f.options.By, "by", "", "draw one line per policy, gang (size), queue, tenant or model (of GPU)")
	flags.StringVar(&f.options.Level, "level", "", "level of the topology")
	flags.StringVar(&f.options.Metric, "metric", "", "metric of a sweep; default the first that the study names, or that of the answer")
	flags.StringVar(&f.target, "target", "", "draw the metric of a target such as 'p95<=30m', with a line at its value")
	flags.StringVar(&f.options.X, "x", "", "axis of a sweep; default the size, or else the longest")
	flags.StringVar(&f.options.Y, "y", "", "second axis of a sweep")
	flags.StringArrayVar(&f.options.Where, "where", nil, "axis=value: only these cells of a sweep; may be repeated")
	flags.Float64Var(&f.options.Cost, "cost-per-gpu-hour", 0, "plot cost at this price instead of GPUs")
	for flag, words := range map[string][]string{"kind": plots.Names(), "format": append(figure.Formats(), editableFormat), "by": plots.Groupings(), "metric": study.MetricNames()} {
		cobra.CheckErr(cmd.RegisterFlagCompletionFunc(flag, complete(words)))
	}
}

func kindList() string {
	var b strings.Builder
	for _, k := range plots.Kinds() {
		fmt.Fprintf(&b, "  %-13s  %s\n", k.Name, k.Doc)
	}
	return strings.TrimRight(b.String(), "\n")
}

func (f *plotFlags) run(cmd *cobra.Command, args []string) error {
	if f.list {
		_, err := fmt.Fprintln(cmd.OutOrStdout(), kindList())
		return err
	}
	if !cmd.Flags().Changed("kind") && slices.ContainsFunc(args, holdsOnlyAnswer) {
		f.kind = plots.AnswerKind
	}
	kind, format, err := f.check(cmd, args)
	if err != nil {
		return err
	}
	if err := f.setTarget(); err != nil {
		return err
	}
	if format == editableFormat {
		return f.writeMarkdown(cmd, kind, args)
	}
	pages, err := f.draw(cmd, kind, args)
	if err != nil {
		return err
	}

	if cmd.Flags().Changed("title") {
		pages[0].Title, pages[0].Subtitle = f.title, ""
	}
	if f.size != "" {
		width, height, err := inches(f.size)
		if err != nil {
			return err
		}
		for _, page := range pages {
			page.Width, page.Height = width, height
		}
	}
	var numbered []string
	if format != "svg" {
		numbered = figure.NumberIllegibleWords(pages...)
	}
	if err := f.write(cmd.OutOrStdout(), pages, format); err != nil {
		return err
	}
	if numbered != nil {
		writeKey(cmd.ErrOrStderr(), numbered, format)
	}
	return nil
}

// writeKey names the words that the charts have as numbers.
func writeKey(stderr io.Writer, numbered []string, format string) {
	fmt.Fprintf(stderr, "warning: a %s cannot show the letters of these words, so it has their numbers; an SVG keeps them, and so does the page of `gangplan report`:\n",
		strings.ToUpper(format))
	for i, word := range numbered {
		fmt.Fprintf(stderr, "  #%d is %s\n", i+1, word)
	}
}

// draw returns one chart, or the pages of a review.
func (f *plotFlags) draw(cmd *cobra.Command, kind *plots.Kind, paths []string) ([]*figure.Chart, error) {
	if kind.Name == plots.AnswerKind || kind.Name == plots.ReviewKind {
		return chartsOfPage(cmd, kind, paths, f.options)
	}
	if at := slices.IndexFunc(paths, holdsOnlyAnswer); at >= 0 {
		return nil, fmt.Errorf("%s: has an answer but no runs, which %s needs: leave out --kind", paths[at], kind.Name)
	}
	in, err := plots.Open(paths)
	if err != nil {
		return nil, err
	}
	slide, err := kind.Draw(in, f.options)
	if err != nil {
		return nil, err
	}
	return []*figure.Chart{slide.Alone()}, nil
}

// pageForCharts returns the page of some results, from which the kinds answer and review take their charts.
func pageForCharts(cmd *cobra.Command, kind *plots.Kind, paths []string, o plots.Options) (*htmlreport.Page, error) {
	for _, path := range paths {
		switch {
		case o.Metric != "" && !sweep.Is(path):
			return nil, fmt.Errorf("%s: is no sweep, so its answer has one chart: leave out --metric", path)
		case o.Where != nil && holdsOnlyAnswer(path):
			return nil, fmt.Errorf("%s: is no sweep, so it has no cells to choose from: leave out --where", path)
		case kind.Name == plots.AnswerKind && len(paths) > 1 && hasOwnAnswer(path):
			return nil, fmt.Errorf("plot: got %d answers: expected one, or --kind review", len(paths))
		}
	}

	return (&replayFlags{where: o.Where, metrics: strings.Fields(o.Metric), keepsLabels: kind.Name == plots.AnswerKind}).page(cmd, paths, true)
}

// chartsOfPage takes them from the page of some results, so that both have the same finding.
func chartsOfPage(cmd *cobra.Command, kind *plots.Kind, paths []string, o plots.Options) ([]*figure.Chart, error) {
	page, err := pageForCharts(cmd, kind, paths, o)
	if err != nil {
		return nil, err
	}
	if kind.Name == plots.ReviewKind {
		return lists.Map(page.Slides(), (*deck.Slide).Page), nil
	}
	if chart := page.FirstChart(); chart != nil {
		return []*figure.Chart{chart}, nil
	}
	return nil, fmt.Errorf("%s: its answer has no chart: `gangplan report` writes its page", paths[0])
}

// holdsOnlyAnswer reports whether a path is what plan, size, advise or backtest wrote. A folder that also has runs is drawn as those.
func holdsOnlyAnswer(path string) bool {
	_, lacksRuns := rundir.Find(path)
	return filepath.Ext(answerFile(path)) == ".json" && lacksRuns != nil && !sweep.Is(path)
}

// setTarget turns --target into the metric of the plot and a value of it.
func (f *plotFlags) setTarget() error {
	if f.target == "" {
		return nil
	}
	targets, err := size.ParseTargets([]string{f.target})
	if err != nil {
		return err
	}
	t := targets[0]
	if len(targets) > 1 || t.Of != "" {
		return fmt.Errorf("--target %s: expected one metric and a fixed value, such as p95<=30m", f.target)
	}
	if f.options.Metric != "" && f.options.Metric != t.Metric {
		return fmt.Errorf("--target %s: expected a target on %s, the metric of the plot", f.target, f.options.Metric)
	}
	f.options.Metric, f.options.Target = t.Metric, &t.Value
	return nil
}

// write gives standard output the same bytes as a file.
func (f *plotFlags) write(stdout io.Writer, pages []*figure.Chart, format string) error {
	draw := func(w io.Writer) error {
		if format == deckFormat {
			return figure.WritePDF(w, pages[0], pages[1:]...)
		}
		return pages[0].Write(w, format)
	}
	if f.out != "-" {
		return staging.WriteFile(f.out, staging.Format(format), draw)
	}
	var b bytes.Buffer
	if err := draw(&b); err != nil {
		return err
	}
	_, err := stdout.Write(staging.Format(format).Stamp(b.Bytes()))
	return err
}

// check validates the flags before any input is read.
func (f *plotFlags) check(cmd *cobra.Command, args []string) (*plots.Kind, string, error) {
	kind, err := plots.Find(f.kind)
	if err != nil {
		return nil, "", err
	}
	for _, flag := range []string{"by", "level", "metric", "target", "x", "y", "where", "cost-per-gpu-hour"} {
		if cmd.Flags().Changed(flag) && !slices.Contains(kind.Takes, flag) {
			return nil, "", fmt.Errorf("plot: %s takes no --%s; it takes --%s", kind.Name, flag, strings.Join(kind.Takes, ", --"))
		}
	}
	if len(args) == 0 {
		return nil, "", fmt.Errorf("plot: expected run directories, a folder of them, or the folder of a sweep, a plan or a size")
	}
	switch format := cmp.Or(f.format, strings.TrimPrefix(filepath.Ext(f.out), ".")); {
	case kind.Name == plots.ReviewKind && format == editableFormat:
		return kind, format, f.checkMarkdown()
	case kind.Name == plots.ReviewKind && format != deckFormat:
		return nil, "", errors.New("plot: --kind review writes several slides: expected -o FILE.pdf, or -o - --format pdf. " +
			"For PowerPoint, give -o FILE.md, and then run `pandoc FILE.md -o FILE.pptx`")
	case format == editableFormat:
		return nil, "", errors.New("plot: only a deck can be written as Markdown: add --kind review")
	}
	format, err := f.chosenFormat()
	return kind, format, err
}

// The formats that hold several slides.
const deckFormat, editableFormat = "pdf", string(staging.Markdown)

// chosenFormat returns --format, or else the file's extension.
func (f *plotFlags) chosenFormat() (string, error) {
	extension := strings.TrimPrefix(filepath.Ext(f.out), ".")
	format, said := f.format, "--format"
	if format == "" {
		format, said = extension, "-o "+f.out
	}
	switch {
	case f.out == "":
		return "", fmt.Errorf("plot: expected -o FILE, or -o - for standard output")
	case f.out == "-" && f.format == "":
		return "", fmt.Errorf("plot: -o - needs --format, one of %s", strings.Join(figure.Formats(), ", "))
	case !slices.Contains(figure.Formats(), format):
		return "", fmt.Errorf("plot: %s: unknown format %q, expected one of %s", said, format,
			text.ListAndHint(format, figure.Formats()))
	case extension != format && slices.Contains(figure.Formats(), extension):
		return "", fmt.Errorf("plot: --format %s and -o %s: the extension does not match the format", format, f.out)
	}
	return format, nil
}

// inches reads a size such as 8x4.5.
func inches(size string) (width, height float64, err error) {
	w, h, ok := strings.Cut(size, "x")
	width, errW := strconv.ParseFloat(w, 64)
	height, errH := strconv.ParseFloat(h, 64)
	if !ok || errW != nil || errH != nil || !(width > 0) || !(height > 0) {
		return 0, 0, fmt.Errorf("plot: --size %q: expected width x height in inches, such as 8x4.5", size)
	}
	return width, height, nil
}
