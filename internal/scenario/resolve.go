package scenario

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"os"
	slashpath "path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Resolve builds the scenario, with paths relative to dir. The error is an Errors.
func Resolve(f *file.File, dir string) (*Scenario, error) { return ResolveSharing(f, dir, nil) }

// ResolveSharing is like Resolve but reads traces through the cache t.
func ResolveSharing(f *file.File, dir string, t *Traces) (*Scenario, error) {
	return resolve(f, func(name string) (string, io.ReadCloser, error) {
		if name == "-" && t != nil && t.Stdin != nil {
			return name, io.NopCloser(t.Stdin), nil
		}
		if !filepath.IsAbs(name) {
			name = filepath.Join(dir, name)
		}
		r, err := os.Open(name)
		return name, r, err
	}, t)
}

// ResolveFS is like Resolve but reads from fsys.
func ResolveFS(f *file.File, fsys fs.FS, dir string) (*Scenario, error) {
	return resolve(f, func(name string) (string, io.ReadCloser, error) {
		name = slashpath.Join(dir, name)
		r, err := fsys.Open(name)
		return name, r, err
	}, nil)
}

// opener opens a file that a scenario names and returns its path for messages.
type opener func(name string) (string, io.ReadCloser, error)

type resolver struct {
	*file.File
	open   opener
	traces *Traces // nil disables caching
	errs   file.ErrorList
	out    Scenario

	// jobNodes is the cluster before scale.cluster. Load and job shapes derive from it, so that
	// jobs do not change when the cluster grows.
	jobNodes *topology.Cluster
	cluster  *topology.Cluster
	// knownNodeGPUs caches nodeGPUs, which every listed job asks for.
	knownNodeGPUs int64
	// nodeNames lists the nodes of cluster in an order that growth keeps: as given, then copies and spares.
	// listedNames has those of jobNodes.
	nodeNames, listedNames []string

	objects string  // text of cluster.objects
	gpus    []int64 // milli-GPU by model; nil until needed
	models  map[modelOn]*workloads.ModelProfile

	shareModels map[*workloads.ModelProfile]shareModel
	plans       *training.Planner // nil until needed
	reference   *identity         // of the reference fabric

	shapedPodGPUs int64 // the size of the pods into which totals of GPUs were divided, or 0

	sources   []*joblist.List // see sources.go
	listed    *joblist.List   // the source of workload.jobs, or nil
	selected  []int           // the number of jobs that each rule selects
	resamples bool

	warm        bool // workload.start asks for a warm start
	warmedByLog bool // and the part of the log before its window has given one

	earlierPart int64 // the length of that part, in ns

	siteMapping *siteMapping // nil without slurm.mapToQueues, and until the site is resolved
}

func resolve(f *file.File, open opener, t *Traces) (*Scenario, error) {
	r := &resolver{File: f, open: open, traces: t}
	r.out = Scenario{Name: f.Name, Config: &sim.Config{Seed: 1}, file: f, open: open}
	if f.Seed != nil {
		r.out.Config.Seed = *f.Seed
	}
	for _, description := range r.NotModelled {
		r.out.Assumptions.Add(notice.KindNotModelled.Note(notice.Stated, "%s", description))
	}
	for _, sentence := range r.Assumed {
		r.out.Assumptions = append(r.out.Assumptions, notice.ParseStated(sentence))
	}
	r.resolveTiming()
	kueue := r.kueueVersion()
	if r.Kueue != "" {
		r.out.kueue = kueue.Minor
	}
	r.resolvePodsReady(kueue)
	r.resolveQuotaCheck()
	r.resolveBudgets()
	r.resolveLimits()
	r.resolvePolicies()
	r.resolveCorrection()
	if r.resolveCluster() {
		r.resolveFabric()
		r.resolveReference()
		r.resolveQueues()
		r.checkLevels()
		outages := r.readFailures()
		r.resolveWorkload()
		r.resolveStartDate()
		r.finishFailures(outages)
		r.resolveEvents()
		r.resolveSlurm()
		r.mapSlurm()
		r.noteUnusableSpares()
		r.resolveWindow()
		r.checkFrozenCapacity()
		r.resolvePrices()
	}
	if err := r.errs.Err(r.Origin()); err != nil {
		return nil, err
	}
	r.out.Warnings.Add(r.out.policyNotes()...)
	r.out.Hash, r.out.Demand = r.hashes()
	return &r.out, nil
}

func (r *resolver) fail(p decode.Path, format string, args ...any) {
	r.errs.Add(r.ErrorAt(p, format, args...))
}

func (r *resolver) warn(code notice.Code, format string, args ...any) {
	r.out.Warnings.Add(notice.Warning(code, format, args...))
}

func (r *resolver) remark(code notice.Code, format string, args ...any) {
	r.out.Warnings.Add(notice.Warning(code, format, args...).Weighing(notice.Background))
}

func (r *resolver) caveat(code notice.Code, format string, args ...any) {
	r.out.Assumptions.Add(notice.Assumption(code, format, args...).Weighing(notice.MayChange))
}

// assume records an assumption once. Its text is hashed into the keys of sweep cells, so rewording
// it invalidates stored cells.
func (r *resolver) assume(code notice.Code, format string, args ...any) {
	r.out.Assumptions.Add(notice.Assumption(code, format, args...))
}

// enum maps an enumerated name to its value. An empty name selects the first.
func enum[T any](r *resolver, p decode.Path, got string, names []string, values ...T) T {
	if i := slices.Index(names, cmp.Or(got, names[0])); i >= 0 {
		return values[i]
	}
	choices := strings.Join(names, " or ")
	if len(names) > 8 {
		choices = "one of " + strings.Join(names, ", ")
	}
	r.fail(p, "%s: expected %s%s", decode.Quote(got), choices, text.Hint(got, names))
	return values[0]
}

// oneOf reports which of several alternatives is given, and fails unless it is exactly
// one.
func (r *resolver) oneOf(p decode.Path, names []string, given ...bool) (string, bool) {
	first := slices.Index(given, true)
	if first < 0 {
		r.fail(p, "missing: expected one of %s", strings.Join(names, ", "))
		return "", false
	}
	for i := first + 1; i < len(given); i++ {
		if given[i] {
			r.fail(p.To(names[i]), "there is %s already: expected one of %s", names[first], strings.Join(names, ", "))
			return "", false
		}
	}
	return names[first], true
}

// input passes a file to read, verifies its optional checksum and adds it to Scenario.Inputs.
func (r *resolver) input(p decode.Path, name, checksum string, read func(shown string, in io.Reader)) {
	r.inputAt(p.To("file"), p.To("sha256"), name, checksum, read)
}

// inputAt is input, given the fields of the name and of the checksum.
func (r *resolver) inputAt(nameAt, checksumAt decode.Path, name, checksum string, read func(shown string, in io.Reader)) {
	shown, f, err := r.open(name)
	if err != nil {
		r.fail(nameAt, "%s cannot be read: %s", decode.Quote(name), file.Reason(err))
		return
	}
	defer f.Close()
	sum := sha256.New()
	in := io.TeeReader(f, sum)
	before := r.errs.Len()
	if read(shown, in); r.errs.Len() > before && checksum == "" {
		return
	}
	if _, err := io.Copy(io.Discard, in); err != nil {
		r.fail(nameAt, "%s cannot be read: %s", decode.Quote(name), file.Reason(err))
		return
	}
	got := hex.EncodeToString(sum.Sum(nil))
	if problem := compareChecksums(name, checksum, got); problem != "" {
		r.errs.Truncate(before) // errors in the wrong file would mislead
		r.fail(checksumAt, "%s", problem)
		return
	}
	r.out.Inputs = append(r.out.Inputs, file.Input{Name: name, SHA256: got})
}

var hexSHA256 = regexp.MustCompile("^(sha256:)?[0-9a-f]{64}$")

// compareChecksums returns an error message, or "" if want is empty or matches.
func compareChecksums(name, want, got string) string {
	switch {
	case want == "" || strings.TrimPrefix(want, "sha256:") == got:
		return ""
	case !hexSHA256.MatchString(want):
		return decode.Quote(want) + ": expected the 64 hexadecimal digits that sha256sum prints"
	}
	return fmt.Sprintf("%s has the checksum %s: the file is different or truncated", decode.Quote(name), got)
}

// Load reads and resolves a scenario, with paths relative to its directory. The error is an Errors.
func Load(name string) (*Scenario, error) {
	f, err := file.Load(name)
	if err != nil {
		return nil, err
	}
	return Resolve(f, filepath.Dir(name))
}
