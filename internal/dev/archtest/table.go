package archtest

import "slices"

// module is the import path of the project; every path in the tables below is relative to it.
const module = "github.com/gangplan/gangplan"

// allowedImports lists the folders that the packages of a folder may import, lowest layer first.
// Keys and values stand for their subtrees, and the longest key applies. Test files may import
// anything.
var allowedImports = map[string][]string{
	"internal/base":   {},
	"internal/format": {"internal/base", "topology", "sim/quota"},
	"internal/model":  {"topology", "workloads", "internal/model/needs"},

	"internal/model/needs":    {"topology", "workloads", "sim/quota", "internal/model/slurmsite"},
	"internal/model/obstacle": {"topology", "workloads", "sim/quota"},
	"internal/model/stuck":    {"topology", "workloads", "internal/model/obstacle"},

	// The deterministic core names single packages, because others in their folders read files.
	"internal/engine/flow":     {"internal/base/limits"},
	"topology":                 {"internal/base/limits", "internal/engine/flow"},
	"workloads":                {"topology", "internal/base/rng"},
	"sim/quota":                {},
	"sim/ledger":               {},
	"internal/engine/order":    {},
	"internal/engine/devices":  {},
	"internal/engine/capacity": {"topology", "internal/engine/devices"},
	"sim":                      {"topology", "workloads", "internal/engine", "internal/base/rng", "internal/model"},
	"internal/scheduler":       {"sim", "topology", "workloads", "internal/base/rng", "internal/model", "internal/engine"},
	"policies": {
		"sim", "internal/engine", "internal/scheduler", "topology", "workloads", "internal/base/rng", "internal/model",
		"internal/format/clauses", "internal/verify/probe",
	},
	"internal/verify/probe": {"topology", "sim"},

	"internal/kube":    basics,
	"traces":           slices.Concat(basics, []string{"sim/quota", "internal/kube"}),
	"internal/results": slices.Concat(basics, []string{"sim"}),
	"report":           slices.Concat(basics, []string{"sim", "internal/results"}),

	// A stage of a scenario imports only the stages whose results it takes.
	"internal/scenario/file":     slices.Concat(basics, []string{"policies", "traces"}),
	"internal/scenario/matrix":   scenarioPart(),
	"internal/scenario/stage":    scenarioPart(),
	"internal/scenario/clusters": scenarioPart("stage"),
	"internal/scenario/quotas":   scenarioPart("stage", "clusters"),
	"internal/scenario/outages":  scenarioPart("stage", "clusters"),
	"internal/scenario/workload": scenarioPart("stage", "clusters", "quotas"),
	"internal/scenario/slurm":    scenarioPart("stage", "clusters", "quotas"),
	"internal/scenario":          scenarioPart("stage", "clusters", "quotas", "outages", "workload", "slurm"),

	"internal/importer":         simulation,
	"internal/study":            slices.Concat(simulation, []string{"internal/study/decide", "internal/study/firstkueue"}),
	"internal/study/decide":     {},                                                                 // it knows no scenario and no wording
	"internal/study/firstkueue": slices.Concat(simulation, []string{"internal/importer/manifests"}), // it replays the files that it writes
	"internal/study/site":       slices.Concat(simulation, []string{"internal/study", "internal/importer"}),
	"internal/review":           slices.Concat(simulation, []string{"internal/study", "internal/review/deck"}),
	// A deck takes its words from an answer, so it reads no plan and no sweep.
	"internal/review/deck": slices.Concat(simulation, []string{
		"internal/review/figure", "internal/review/plots", "internal/study/advise/levers", "internal/study/record", "internal/study/size",
	}),
	"internal/verify": slices.Concat(simulation, []string{
		"internal/importer", "internal/study", "internal/verify/probe", "testdata",
	}),
	"internal/dev": slices.Concat(simulation, []string{"internal/review/figure"}),
	"cmd": slices.Concat(simulation, []string{
		"internal/importer", "internal/study", "internal/review", "internal/verify", "testdata",
	}),
}

// utilities may be imported by every package, also by the deterministic core.
var utilities = []string{"internal/base/duration", "internal/base/text", "internal/base/uint128", "internal/base/notice", "internal/base/slots", "internal/base/labels", "internal/base/lists"}

// basics are the layers below the engine.
var basics = []string{"internal/base", "internal/format", "internal/model", "topology", "workloads"}

// scenarioPart returns the layers below a scenario, its format, and some further packages of its folder.
func scenarioPart(parts ...string) []string {
	allowed := slices.Concat(basics, []string{"sim", "policies", "traces", "internal/scenario/file"})
	for _, part := range parts {
		allowed = append(allowed, "internal/scenario/"+part)
	}
	return allowed
}

// simulation is everything that it takes to load a scenario, run it and store its results.
var simulation = slices.Concat(basics, []string{
	"sim", "internal/engine", "policies", "internal/scheduler", "traces", "internal/kube", "internal/scenario", "internal/results", "report",
})

// A library is a third-party module prefix and the only packages that may import it, so
// that its successor is a change in one place.
type library struct {
	prefix   string
	users    []string // packages of the project, with their subtrees; none: tests only
	anyTests bool     // test files of any package may import it
}

// libraries is the closed list: an import of anything else fails. Adding a line here goes
// with a sentence of why in ARCHITECTURE.md.
var libraries = []library{
	{prefix: "github.com/apache/arrow", users: []string{"internal/format/parquet"}},
	{prefix: "github.com/xuri/excelize", users: []string{"internal/format/tableread"}, anyTests: true},
	{prefix: "github.com/klauspost/compress", users: []string{"internal/format/tableread", "internal/dev/compat"}, anyTests: true},
	{prefix: "golang.org/x/text", users: []string{"internal/format/decode", "internal/format/tableread", "internal/format/upgrade"}, anyTests: true},
	{prefix: "gonum.org/v1/plot", users: []string{"internal/review/figure", "internal/dev/svgtext"}},
	{prefix: "codeberg.org/go-pdf/fpdf", users: []string{"internal/review/figure"}},
	{prefix: "golang.org/x/term", users: []string{"internal/format/tableprint"}},
	{prefix: "golang.org/x/image", users: []string{"internal/review/figure"}},
	{prefix: "gonum.org/v1/gonum", users: []string{"internal/base/stats", "internal/importer/calibrate", "report"}, anyTests: true},
	{prefix: "gopkg.in/yaml.v3", users: []string{"internal/format/decode", "internal/format/kustomize", "internal/format/slurm", "internal/format/upgrade", "internal/importer/manifests", "internal/scenario/file", "internal/scenario/matrix", "internal/kube", "report"}, anyTests: true},
	{prefix: "github.com/prometheus", users: []string{"internal/importer/prometheus"}},
	{prefix: "github.com/spf13/cobra", users: []string{"cmd"}},
	{prefix: "github.com/spf13/pflag", users: []string{"cmd"}},
	{prefix: "github.com/fatih/color", users: []string{"internal/format/tableprint"}},
	{prefix: "github.com/mattn/go-runewidth", users: []string{"internal/format/tableprint"}},
	{prefix: "github.com/KimMachineGun/automemlimit", users: []string{"internal/base/memory"}},
	{prefix: "github.com/olekukonko/tablewriter", users: []string{"internal/format/tableprint"}},

	{prefix: "github.com/cockroachdb/datadriven", anyTests: true},
	{prefix: "github.com/google/go-cmp", users: []string{"internal/dev/reporttest"}, anyTests: true},
	{prefix: "github.com/rogpeppe/go-internal", anyTests: true},
	{prefix: "pgregory.net/rapid", users: []string{"internal/dev/seeded"}, anyTests: true},
	{prefix: "k8s.io/apimachinery", users: []string{"internal/kube", "internal/scenario/file", "internal/study/kueuescript", "internal/verify"}},
	{prefix: "github.com/santhosh-tekuri/jsonschema", anyTests: true},
	{prefix: "k8s.io/api", anyTests: true},
	{prefix: "sigs.k8s.io/yaml", anyTests: true},
	{prefix: "golang.org/x/perf", anyTests: true},
}

// pureRoots are sim and everything below it: pure functions of their input, which never
// reach for the machine they run on.
var pureRoots = []string{"sim", "internal/engine", "internal/model/training", "topology", "workloads", "internal/base/rng", "internal/base/stats", "internal/base/uint128"}

// impureImports must not appear in pureRoots, with the reason.
var impureImports = map[string]string{
	"os":            "the core reads no machine",
	"io":            "the core reads and writes nothing",
	"bufio":         "the core reads and writes nothing",
	"log":           "the core returns rows; the command prints",
	"net":           "the core reads no machine",
	"path/filepath": "the core knows no files",
	"encoding":      "formats belong to traces and report",
	"time":          "virtual time is int64 nanoseconds; a clock has no place here",
	"reflect":       "slow, and order-dependent over maps",
}

// runlessPackages must not start a simulation: the result of a sweep, and the edits of the schedulers. The rule does not cover their subfolders.
var runlessPackages = []string{"internal/study/sweep", "internal/study/advise/levers"}

// fmtFiles are the files of sim that may import fmt, each with the reason. All others are
// taken to be hot: formatting allocates. An entry that is not needed any more fails.
var fmtFiles = map[string]string{
	"sim/extended.go":  "keys of distinct requests; before the clock starts, as build.go",
	"sim/neverfits.go": "the detail of a verdict; at most once per job",
	"sim/toolarge.go":  "the detail of a verdict; at most once per job",
	"sim/ownpolicy.go": "the diagnosis of a user's controller; once, and then the run ends",
	"sim/storm.go":     "the detail of a verdict; at most once per job",
	"sim/gpus.go":      "errors about pods and nodes that cannot share GPUs; before the clock starts, as build.go",
	"sim/flavors.go":   "errors about flavors that quota is given for; before the clock starts, as build.go",
	"sim/build.go":     "errors about a scenario that cannot be built; runs once, before the clock starts",
}

// fmtRoots is where fmt needs a line in fmtFiles.
var fmtRoots = []string{"sim", "internal/engine/capacity", "internal/engine/devices", "internal/engine/order"}

// detRoots are the packages that must do the same thing in every run.
var detRoots = []string{"sim", "internal/engine", "internal/scheduler", "internal/model/training", "policies", "topology", "workloads"}

// detImports must not appear in detRoots, with the reason.
var detImports = map[string]string{
	"sync":         "parallelism is across runs only",
	"math/rand":    "draws come from internal/base/rng, by purpose and stable id",
	"crypto/rand":  "draws come from internal/base/rng, by purpose and stable id",
	"hash/maphash": "its seed differs in every process",
	"os":           "a policy that reads its machine differs between machines",
	"net":          "a policy that reads its machine differs between machines",
}

// detCalls are functions that must not be used in detRoots, with the reason. Methods are
// written type.Method.
var detCalls = map[string]string{
	"time.Now":               wallClock,
	"time.Since":             wallClock,
	"time.Until":             wallClock,
	"time.Sleep":             wallClock,
	"time.After":             wallClock,
	"time.AfterFunc":         wallClock,
	"time.Tick":              wallClock,
	"time.NewTimer":          wallClock,
	"time.NewTicker":         wallClock,
	"sort.Slice":             unstable,
	"sort.Sort":              unstable,
	"slices.SortFunc":        unstable,
	"slices.SortedFunc":      unstable,
	"reflect.Value.MapKeys":  mapOrder,
	"reflect.Value.MapRange": mapOrder,
	"maps.Keys":              mapOrder,
	"maps.Values":            mapOrder,
	"maps.All":               mapOrder,
	"runtime.NumCPU":         oneMachine,
	"runtime.GOMAXPROCS":     oneMachine,
}

const (
	wallClock  = "wall-clock time; the engine passes virtual time"
	unstable   = "unstable; use slices.SortStableFunc with an index as the last key"
	mapOrder   = "map order differs between runs; slices.Sorted(maps.Keys(m)) is fine"
	oneMachine = "differs between machines"
)

// mostFilesWithoutMap is the number of source files, with doc.go, up to which a package needs no map of them.
const mostFilesWithoutMap = 40
