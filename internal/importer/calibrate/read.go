package calibrate

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology/fabric"
)

// Shape is the hosts of a run, and the GPUs that it uses on each.
type Shape struct{ Nodes, GPUs int }

const maxHostGPUs = 1024

// Run is one table of nccl-tests, with its out-of-place times.
type Run struct {
	Shape
	Name   string // file:line of the first row
	Op     fabric.Collective
	Device string // the product name of a GPU, if listed
	Sizes  []int64
	Nanos  []float64
}

var (
	// launcherPrefix is what mpirun --tag-output, srun --label and kubectl logs put before a line.
	launcherPrefix = regexp.MustCompile(`^(\s*(\[[\d,]+\]<std\w+>:|\d+:\s|\[pod/\S+\]|\d{4}-\d\d-\d\dT\S+))+`)
	// brokenRow is a row whose results follow the debug output of the collective that it measures.
	brokenRow  = regexp.MustCompile(`^(\d+)\s+\d+\s+[a-z].*(NCCL (INFO|WARN)|:\d+:\d+ )`)
	rowResults = regexp.MustCompile(`^([\d.e+]+\s+){3}\S+(\s+[\d.e+]+){3}\s`)
	decoration = regexp.MustCompile(`\x1b\[[\d;]*m|\x{a0}`) // colours and no-break spaces
	rankLine   = regexp.MustCompile(`^#?\s*Rank\s+(\d{1,7})\s+(?:Group\s+(\d+)\s)?.*?\bon\s+(\S+)\s+device\s+(\d+)\s*(?:\[\S*\])?\s*(.*)`)
	testLine   = regexp.MustCompile(`Collective test starting: (\w+)_perf`)
	rowLine    = regexp.MustCompile(`^\d+\s+\d+\s+[a-z]\w*(\s|$)`)
)

// reader holds the state of one file, which may have several runs.
type reader struct {
	given Shape
	runs  []Run

	open       bool // the last of runs takes further rows
	test, gpu  string
	hosts      map[int]string // by rank
	devices    int            // the highest device number, plus 1
	timeColumn int            // 0 without a header
	rootColumn int            // below 1 without one
	brokenSize string         // of a row whose results are yet to come
}

// Read returns the runs in a log. given is the shape of runs that do not list all their ranks.
func Read(name string, in io.Reader, given Shape) ([]Run, error) {
	r := reader{given: given, hosts: map[int]string{}}
	lines := bufio.NewScanner(decode.Text(in))
	lines.Buffer(nil, 1<<20)
	for n := 1; lines.Scan(); n++ {
		at := fmt.Sprintf("%s:%d", name, n)
		for line := range strings.SplitSeq(lines.Text(), "\r") {
			line = decoration.ReplaceAllString(line, " ")
			if err := r.line(at, strings.TrimSpace(launcherPrefix.ReplaceAllString(line, ""))); err != nil {
				return nil, fmt.Errorf("%s: %w", at, err)
			}
		}
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("%s cannot be read: %w", name, err)
	}
	if r.runs == nil {
		return nil, fmt.Errorf("%s: no results: expected the output of nccl-tests, such as all_reduce_perf -b 8 -e 8G -f 2", name)
	}
	return r.runs, nil
}

func (r *reader) line(at, line string) error {
	rank, test := rankLine.FindStringSubmatch(line), testLine.FindStringSubmatch(line)
	words := strings.Fields(strings.TrimPrefix(line, "#"))
	header := len(words) > 0 && words[0] == "size" && slices.Contains(words, "busbw")
	if test != nil || r.open && (rank != nil || header) {
		*r = reader{given: r.given, runs: r.runs, hosts: map[int]string{}}
	}
	switch {
	case test != nil:
		r.test = test[1]
	case rank != nil && rank[2] != "" && rank[2] != "0":
		return errors.New("the ranks form several groups: expected a run without NCCL_TESTS_SPLIT")
	case rank != nil:
		i, _ := strconv.Atoi(rank[1])
		device, _ := strconv.Atoi(rank[4])
		r.hosts[i], r.gpu, r.devices = rank[3], rank[5], max(r.devices, device+1)
	case header:
		r.timeColumn = slices.Index(words, "busbw") - 2
		r.rootColumn = slices.Index(words, "root")
	case len(words) == 1 && words[0] == "..." && len(r.hosts) > 0 && r.timeColumn == 0 && r.given.Nodes > 0:
		r.hosts[-1] = "" // the list of ranks was shortened
	case brokenRow.MatchString(line) && r.timeColumn > 0 &&
		!rowResults.MatchString(strings.Join(words[min(r.timeColumn, len(words)):], " ")):
		r.brokenSize = words[0]
	case r.brokenSize != "" && r.timeColumn > 0 && rowResults.MatchString(line):
		row := append(make([]string, r.timeColumn), words...)
		row[0], r.brokenSize = r.brokenSize, ""
		return r.row(at, row)
	case rowLine.MatchString(line):
		return r.row(at, words)
	}
	return nil
}

// numbers returns the size, time, algbw and busbw of a row.
func (r *reader) numbers(words []string) (v [4]float64, err error) {
	const resultColumns = 8 // time, algbw, busbw and errors, out of place and in place
	column := cmp.Or(r.timeColumn, len(words)-resultColumns)
	if column < 3 || column+3 >= len(words) {
		return v, errors.New("the row is incomplete: remove it, or keep debug output apart with NCCL_DEBUG_FILE")
	}
	for i, at := range [4]int{0, column, column + 1, column + 2} {
		if v[i], err = strconv.ParseFloat(words[at], 64); err != nil || !(v[i] >= 0 && v[i] < 1<<50) {
			return v, fmt.Errorf("%.40q: expected a size, time or bandwidth", words[at])
		}
	}
	return v, nil
}

const nameTheTest = `; a log of all_gather_perf or reduce_scatter_perf must begin with "# Collective test starting: NAME"`

func (r *reader) row(at string, words []string) error {
	// On two ranks, the bus bandwidth of a broadcast is that of an all-reduce.
	rooted := r.rootColumn > 0 && r.rootColumn < len(words) && words[r.rootColumn] == "0"
	if r.test == "" && (rooted || slices.Contains(words, "none")) {
		return errors.New("the row is not one of all_reduce_perf" + nameTheTest)
	}
	v, err := r.numbers(words)
	size, nanos, alg, bus := v[0], v[1]*1000, v[2], v[3]
	if err != nil || size == 0 { // a size below one element per rank is printed as 0
		return err
	}
	if !r.open {
		if err := r.begin(at); err != nil {
			return err
		}
	}
	run := &r.runs[len(r.runs)-1]
	near := func(a, b float64) bool { return math.Abs(a-b) <= 0.02*(1+b) } // two decimals are printed
	ranks := int64(run.Nodes) * int64(run.GPUs)
	switch {
	case !near(size/nanos, alg):
		return fmt.Errorf("algbw %v is not size over time: expected bytes, microseconds and GB/s", alg)
	case !near(alg*fabric.BusFactor(run.Op, ranks), bus):
		return fmt.Errorf("busbw %v is not that of %s on %d ranks: check the collective, --nodes and --gpus"+nameTheTest,
			bus, fabric.Collectives[run.Op], ranks)
	}
	run.Sizes, run.Nanos = append(run.Sizes, int64(size)), append(run.Nanos, nanos)
	return nil
}

func (r *reader) begin(at string) error {
	op := slices.Index(fabric.Collectives, cmp.Or(r.test, fabric.Collectives[fabric.AllReduce]))
	if op < 0 {
		return fmt.Errorf("a run of %s: expected one of %s", r.test, strings.Join(fabric.Collectives, ", "))
	}
	shape, err := r.shape()
	if err == nil && shape == (Shape{1, 1}) {
		err = errors.New("one rank sends nothing: expected a run on at least two GPUs")
	}
	r.runs, r.open = append(r.runs, Run{Shape: shape, Name: at, Op: fabric.Collective(op), Device: r.gpu}), true
	return cmp.Or(err, limits.Nodes.Check(int64(shape.Nodes)))
}

func (r *reader) shape() (Shape, error) {
	ranks := map[string]int{}
	for i := range len(r.hosts) {
		ranks[r.hosts[i]]++
	}
	s := Shape{len(ranks), ranks[r.hosts[0]]}
	// Truncated host names make several hosts look like one with repeated devices.
	known := s.Nodes > 0 && ranks[""] == 0 && (s.GPUs <= r.devices || r.devices == 1 && s.Nodes > 1)
	for _, n := range ranks {
		known = known && n == s.GPUs
	}
	switch {
	case known:
		return s, nil
	case r.given.Nodes > 0 && r.given.GPUs > 0 && r.given.GPUs <= maxHostGPUs:
		return r.given, nil
	}
	return s, errors.New("the Rank lines do not show hosts with equally many GPUs: expected --nodes and --gpus")
}
