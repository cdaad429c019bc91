package limits

import (
	"fmt"
	"math"
	"strconv"
	"sync/atomic"
)

// Limit is the largest accepted amount of one thing.
type Limit struct {
	Flag    string // without dashes
	Unit    string // what is counted, in the plural
	Scope   string // where it is counted
	Default int64  // of the flag

	always bool         // Default applies even if the limit was never set
	value  atomic.Int64 // 0 until it is set
}

// The limits. docs/performance.md lists them for users.
var (
	Jobs = &Limit{Flag: "max-jobs", Default: 2_000_000,
		Unit: "jobs", Scope: "in a workload, or rows in a trace"}
	Pods = &Limit{Flag: "max-pods", Default: 10_000_000, always: true,
		Unit: "pods", Scope: "in all jobs together"}
	Replicas = &Limit{Flag: "max-replicas", Default: 1_000_000,
		Unit: "replicas", Scope: "in all manifests of a trace"}
	Nodes = &Limit{Flag: "max-nodes", Default: 1_000_000, always: true,
		Unit: "nodes", Scope: "in a cluster"}
	Samples = &Limit{Flag: "max-samples", Default: 2_000_000, always: true,
		Unit: "samples", Scope: "in a run"}
	Objects = &Limit{Flag: "max-objects", Default: 500_000,
		Unit: "Kubernetes objects", Scope: "in a dump"}
	InputBytes = &Limit{Flag: "max-input-bytes", Default: 1 << 30,
		Unit: "bytes", Scope: "in a data file, after decompression"}
	ScenarioBytes = &Limit{Flag: "max-scenario-bytes", Default: 64 << 20, always: true,
		Unit: "bytes", Scope: "in a scenario, study or node list"}
	YAMLEntries = &Limit{Flag: "max-yaml-entries", Default: 8_000_000,
		Unit: "entries", Scope: "(lines and commas) in a YAML file"}
	Values = &Limit{Flag: "max-values", Default: 10_000, always: true,
		Unit: "values", Scope: "on an axis of a study, or seeds"}
	Runs = &Limit{Flag: "max-runs", Default: 100_000, always: true,
		Unit: "runs", Scope: "in a sweep or a search"}

	// Memory has no default: package memory then asks the system.
	Memory = &Limit{Flag: "max-memory", Unit: "bytes", Scope: "of memory; by default what the process has"}
)

// All returns every limit, in the order of the documentation.
func All() []*Limit {
	return []*Limit{Jobs, Pods, Replicas, Nodes, Samples, Objects, InputBytes, ScenarioBytes,
		YAMLEntries, Values, Runs, Memory}
}

// Off is the Max of a limit that does not apply.
const Off = math.MaxInt64

// Max returns the largest amount that is accepted now.
func (l *Limit) Max() int64 {
	if n := l.value.Load(); n > 0 {
		return n
	}
	if l.always {
		return l.Default
	}
	return Off
}

// Int returns Max as a count that fits an int32, the type that indexes jobs, pods and nodes.
func (l *Limit) Int() int { return int(min(l.Max(), math.MaxInt32)) }

// Set changes the limit for the whole process; 0 restores its initial state.
func (l *Limit) Set(n int64) { l.value.Store(n) }

// Check returns an *Error if n is past the limit.
func (l *Limit) Check(n int64) error {
	if n > l.Max() {
		return l.Exceeded()
	}
	return nil
}

// Exceeded returns the *Error of an input that is past the limit.
func (l *Limit) Exceeded() error { return &Error{l, l.Max()} }

// Error reports an input past a limit. The caller adds the file and the field.
type Error struct {
	limit *Limit
	max   int64
}

// Error names the limit and the flag that raises it.
func (e *Error) Error() string {
	return fmt.Sprintf("more than %d %s: raise the limit with --%s", e.max, e.limit.Unit, e.limit.Flag)
}

// Args returns the flags that give another gangplan process the limits of this one.
func Args() []string {
	var args []string
	for _, l := range All() {
		if n := l.value.Load(); n > 0 && n != l.Default {
			args = append(args, "--"+l.Flag, strconv.FormatInt(n, 10))
		}
	}
	return args
}
