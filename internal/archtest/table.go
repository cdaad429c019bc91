package archtest

import "slices"

// module is the import path of the project; every path in the tables below is relative to it.
const module = "github.com/gangplan/gangplan"

// allowedImports lists the project packages that a package may import. Keys and values stand for
// their subtrees, and the longest key applies. Test files may import anything.
var allowedImports = map[string][]string{
	"internal/text":         {},
	"internal/uint128":      {},
	"internal/slots":        {},
	"internal/suggest":      {},
	"internal/notice":       {},
	"internal/limits":       {},
	"internal/rng":          {},
	"internal/columnar":     {},
	"internal/staging":      {},
	"internal/decode":       {},
	"internal/kueueversion": {},
	"internal/tabular":      {},
	"internal/archtest":     {},
	"internal/bench":        {"report/figure"},
	"internal/apiuses":      {},
	"internal/stats":        {"internal/rng"},
	"internal/slurm":        {"internal/table", "internal/limits", "internal/decode"},
	"internal/table":        {"internal/limits", "internal/columnar", "internal/decode"},

	"topology":     {"internal/limits"},
	"workloads":    {"topology", "internal/rng"},
	"traces":       {"internal/podsets", "internal/clauses", "internal/table", "internal/slurm", "internal/rng", "workloads", "topology", "sim/quota", "internal/limits", "internal/columnar", "internal/decode"},
	"sim/quota":    {},
	"sim/ledger":   {},
	"sim/order":    {},
	"sim/devices":  {},
	"sim/capacity": {"topology", "sim/devices"},
	"sim":          {"topology", "workloads", "internal/rng", "internal/training"},
	"policies":     {"sim", "topology", "workloads", "internal/rng", "internal/kueueversion", "internal/clauses", "internal/probe"},

	"internal/clauses":   {"topology", "sim/quota"},
	"internal/joblist":   {"workloads"},
	"internal/podsets":   {"topology", "workloads"},
	"internal/training":  {"topology", "workloads"},
	"internal/calibrate": {"topology", "internal/limits"},
	"internal/probe":     {"topology", "sim"},

	"internal/metrics":    {"sim", "internal/training", "internal/stats", "internal/tabular"},
	"internal/rundir":     {"sim", "internal/metrics", "internal/tabular", "internal/columnar", "internal/staging"},
	"internal/gate":       {"sim", "internal/metrics", "internal/tabular", "internal/rundir", "internal/staging"},
	"internal/reporttest": {"sim", "topology", "workloads", "policies"},
	"report":              append([]string{"sim", "internal/podsets", "internal/stats", "internal/training"}, output...),

	"internal/scenario":      input,
	"internal/study":         slices.Concat(input, output),
	"internal/clusterimport": slices.Concat(input, output),
	"internal/quickstart":    slices.Concat(input, output),
	"internal/tracetool":     slices.Concat(input, output),
	"internal/watch":         slices.Concat(input, output),
	"internal/plots":         append([]string{"internal/study", "sim", "policies", "internal/stats"}, output...),
	"internal/replay":        slices.Concat(input, output, []string{"internal/study"}),
	"internal/explain":       append([]string{"internal/study", "sim", "topology"}, output...),
	"internal/htmlreport":    slices.Concat(input, output, []string{"internal/study", "internal/replay", "internal/plots"}),
	"internal/fragmentation": {"topology", "traces", "policies/plugins", "sim/devices", "internal/rng"},
	"internal/verify":        slices.Concat(input, output, []string{"internal/fragmentation", "internal/study", "internal/watch"}),
	"cmd":                    slices.Concat(input, output, []string{"internal"}),
}

// utilities may be imported by every package, and import nothing of the project themselves.
var utilities = []string{"internal/text", "internal/uint128", "internal/suggest", "internal/notice", "internal/slots"}

// output is the packages that measure, print and store results.
var output = []string{"report", "internal/metrics", "internal/tabular", "internal/rundir", "internal/gate", "internal/columnar", "internal/staging"}

// input is the packages that turn files into a simulation, and run it.
var input = []string{
	"internal/scenario", "topology", "workloads", "traces", "sim", "policies", "testdata",
	"internal/limits", "internal/rng", "internal/stats", "internal/decode", "internal/kueueversion",
	"internal/table", "internal/slurm", "internal/clauses", "internal/probe", "internal/training", "internal/podsets",
	"internal/joblist",
}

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
	{prefix: "github.com/apache/arrow", users: []string{"internal/columnar"}},
	{prefix: "github.com/xuri/excelize", users: []string{"internal/table"}, anyTests: true},
	{prefix: "github.com/klauspost/compress", users: []string{"internal/table"}, anyTests: true},
	{prefix: "golang.org/x/text", users: []string{"internal/calibrate", "internal/table"}, anyTests: true},
	{prefix: "gonum.org/v1/plot", users: []string{"report/figure"}},
	{prefix: "codeberg.org/go-pdf/fpdf", users: []string{"report/figure"}},
	{prefix: "golang.org/x/image", users: []string{"report/figure"}},
	{prefix: "gonum.org/v1/gonum", users: []string{"internal/stats", "internal/calibrate", "report"}, anyTests: true},
	{prefix: "gopkg.in/yaml.v3", users: []string{"internal/decode", "internal/scenario", "traces/kube", "report"}, anyTests: true},
	{prefix: "github.com/spf13/cobra", users: []string{"cmd"}},
	{prefix: "github.com/spf13/pflag", users: []string{"cmd"}},
	{prefix: "github.com/olekukonko/tablewriter", users: []string{"internal/tabular"}},

	{prefix: "github.com/cockroachdb/datadriven", anyTests: true},
	{prefix: "github.com/google/go-cmp", anyTests: true},
	{prefix: "github.com/rogpeppe/go-internal", anyTests: true},
	{prefix: "pgregory.net/rapid", anyTests: true},
	{prefix: "k8s.io/apimachinery", users: []string{"traces/kube"}},
	{prefix: "github.com/santhosh-tekuri/jsonschema", anyTests: true},
	{prefix: "k8s.io/api", anyTests: true},
	{prefix: "sigs.k8s.io/yaml", anyTests: true},
	{prefix: "golang.org/x/perf", anyTests: true},
}

// pureRoots are sim and everything below it: pure functions of their input, which never
// reach for the machine they run on.
var pureRoots = []string{"sim", "internal/training", "topology", "workloads", "internal/rng", "internal/stats", "internal/uint128"}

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

// fmtFiles are the files of sim that may import fmt, each with the reason. All others are
// taken to be hot: formatting allocates. An entry that is not needed any more fails.
var fmtFiles = map[string]string{
	"sim/extended.go":  "keys of distinct requests; before the clock starts, as build.go",
	"sim/neverfits.go": "the detail of a verdict; at most once per job",
	"sim/gpus.go":      "errors about pods and nodes that cannot share GPUs; before the clock starts, as build.go",
	"sim/flavors.go":   "errors about flavors that quota is given for; before the clock starts, as build.go",
	"sim/build.go":     "errors about a scenario that cannot be built; runs once, before the clock starts",
}

// fmtRoots is where fmt needs a line in fmtFiles.
var fmtRoots = []string{"sim"}

// detRoots are the packages that must do the same thing in every run.
var detRoots = []string{"sim", "internal/training", "policies", "topology", "workloads"}

// detImports must not appear in detRoots, with the reason.
var detImports = map[string]string{
	"sync":         "parallelism is across runs only",
	"math/rand":    "draws come from internal/rng, by purpose and stable id",
	"crypto/rand":  "draws come from internal/rng, by purpose and stable id",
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

// Limits on non-test code that is not generated.
const (
	maxFuncLines = 60
	maxFileLines = 600
)
