package traces

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// The openb formats are the pod and node CSVs of Alibaba's cluster-trace-gpu-v2023. Each pod is one
// job. Four of the pod lists have no times and no columns after gpu_milli.

const (
	openbPodRequired = "name cpu_milli memory_mib num_gpu gpu_milli"
	openbPodColumns  = openbPodRequired + " gpu_spec qos pod_phase creation_time deletion_time scheduled_time"
	openbNodeColumns = "sn cpu_milli memory_mib gpu model"
)

// Unknown is a time that an openb file does not give.
const Unknown = -1

// OpenbPod is a row of a pod list.
type OpenbPod struct {
	Name    string
	Row     int64
	CPU     int64 // milli-cores
	Memory  int64 // bytes
	GPUs    int32
	Milli   int32  // of each GPU; 1000 unless GPUs is 1
	Spec    string // GPU models it accepts, with | between them; empty accepts all
	QoS     string
	Phase   string // at the end of the trace
	Created int64  // seconds since the trace began, or Unknown; likewise Deleted and Bound
	Deleted int64
	Bound   int64 // Unknown: never scheduled
}

// Models returns the GPU models a pod accepts, each once. nil accepts all.
func (p *OpenbPod) Models() []string {
	var models []string
	for m := range strings.SplitSeq(p.Spec, "|") {
		if m != "" && !slices.Contains(models, m) {
			models = append(models, m)
		}
	}
	return models
}

// OpenOpenbPods reads a pod list, in its order.
func OpenOpenbPods(path string) ([]OpenbPod, error) {
	return readOpenbFile(path, limits.Jobs, openbPodColumns, openbPodRequired, (*openbRow).pod)
}

// OpenOpenbNodes reads a node list in file order. The nodes have an empty Path and a limit of 1001
// pods.
func OpenOpenbNodes(path string) ([]topology.Node, error) {
	return readOpenbFile(path, limits.Nodes, openbNodeColumns, openbNodeColumns, (*openbRow).node)
}

func readOpenbFile[T any](path string, rows *limits.Limit, known, required string, read func(*openbRow) T) (list []T, err error) {
	r := newReading(Options{}, rows)
	err = tableread.WithFile(path, func(src *tableread.Source) (err error) {
		if r.table, err = src.Table(scoreBy(wordsOf(known)), ""); err != nil {
			return err
		}
		if column := lacks(r.table.Header, required); column != "" {
			return r.missingColumn(column)
		}
		return eachOpenbRow(r, known, func(row *openbRow) error {
			if v := read(row); r.err == nil {
				list = append(list, v)
			}
			return r.err
		})
	})
	return list, exported(err)
}

// readOpenb reads each pod as a job that runs from scheduling to deletion, and skips pods that were
// never scheduled. With ArrivalsOnly it keeps all pods, and they never end.
func readOpenb(r *reading) error {
	return eachOpenbRow(r, openbPodColumns, func(row *openbRow) error {
		p := row.pod()
		if r.err != nil {
			return r.err
		}
		r.advanceTo(max(p.Created, p.Bound, p.Deleted) * second)
		var run openRun
		switch {
		case r.ArrivalsOnly:
		case p.Deleted == Unknown && (p.Created == Unknown || row.columns["deletion_time"] < 0):
			return &fieldError{"deletion_time", "missing: a list without times can only be read as arrivalsOnly (--arrivals-only)"}
		case p.Bound == Unknown:
			return neverStarted
		case p.Deleted == Unknown && endedState.MatchString(tableread.Key(p.Phase)):
			return unfinished
		case p.Deleted == Unknown:
			p.Deleted, run = p.Bound, openRun{true, p.Bound * second}
		}
		r.emit(new(p.job(r.ArrivalsOnly)), run)
		return nil
	})
}

// job converts the pod. Rows without times arrive one second apart.
func (p *OpenbPod) job(forever bool) job {
	j := workloads.NewJob(p.Name, p.Row)
	j.Submit = (p.Row - 1) * second
	if p.Created != Unknown {
		j.Submit = p.Created * second
	}
	j.Duration = workloads.MaxTime
	if !forever {
		j.Duration = (p.Deleted - p.Bound) * second
		if p.Created != Unknown && p.Bound >= p.Created {
			j.RecordedWait = workloads.DelayOf((p.Bound - p.Created) * second)
		}
	}
	set := emptyPodSet()
	set.Count, set.Models = 1, p.Models()
	set.Request[topology.GPU] = int64(p.GPUs) * int64(p.Milli)
	set.Request[topology.CPU], set.Request[topology.Memory] = p.CPU, p.Memory
	j.Tenant, j.PodSets = p.QoS, []podSet{set}
	return j
}

func (r *openbRow) pod() OpenbPod {
	p := OpenbPod{Name: r.text("name"), Row: r.trace.Rows,
		CPU: r.number("cpu_milli", workloads.MaxQuantity), Memory: r.number("memory_mib", workloads.MaxQuantity>>20) << 20,
		GPUs: int32(r.number("num_gpu", workloads.MaxGPUs)), Milli: int32(min(topology.Milli, r.number("gpu_milli", 1<<20))),
		Spec: r.text("gpu_spec"), QoS: r.text("qos"), Phase: r.text("pod_phase"),
		Created: r.time("creation_time"), Deleted: r.time("deletion_time"), Bound: r.time("scheduled_time")}
	if p.Deleted != Unknown && p.Deleted < p.Bound {
		r.fail("deletion_time", "%d is before scheduled_time %d", p.Deleted, p.Bound)
	}
	if p.GPUs == 0 {
		p.Milli, p.Spec = 0, ""
	} else if p.GPUs > 1 && p.Milli != topology.Milli {
		r.fail("gpu_milli", "%d of each of %d GPUs: expected %d, only one GPU can be shared", p.Milli, p.GPUs, topology.Milli)
	}
	return p
}

// openbPodsPerNode is the limit of the study that uses this trace; it never binds.
const openbPodsPerNode = 1001

func (r *openbRow) node() topology.Node {
	return topology.Node{Name: r.text("sn"), GPUModel: r.text("model"), Allocatable: topology.Resources{
		topology.GPU: r.number("gpu", workloads.MaxGPUs) * topology.Milli, topology.CPU: r.number("cpu_milli", workloads.MaxQuantity),
		topology.Memory: r.number("memory_mib", workloads.MaxQuantity>>20) << 20, topology.Pods: openbPodsPerNode}}
}

// openbRow reads the cells of the current row.
type openbRow struct {
	*reading
	columns map[string]int // -1 if the file has none
}

func eachOpenbRow(r *reading, known string, read func(*openbRow) error) error {
	row := openbRow{r, map[string]int{}}
	r.header = r.table.Header
	var absent []string
	for _, name := range wordsOf(known) {
		if row.columns[name] = tableread.Column(r.header, name); row.columns[name] < 0 {
			absent = append(absent, name)
		}
	}
	for i, name := range r.header {
		if hint := text.Hint(name, absent); hint != "" && tableread.Column(wordsOf(known), name) < 0 {
			return r.table.HeaderError(i, quoteName(name), "unknown column%s", hint)
		}
	}
	r.warnUnused(wordsOf(known))
	return r.eachRow(func() error { return read(&row) })
}

// text returns a value, empty where the file has no such column. The first column of a
// file, the name, must not be empty.
func (r *openbRow) text(field string) string {
	at := r.columns[field]
	if at < 0 {
		return ""
	}
	s := r.name(field, r.cells[at])
	if s == "" && (field == "name" || field == "sn") {
		r.fail(field, "missing")
	}
	return s
}

func (r *openbRow) number(field string, most int64) int64 {
	s := r.cells[r.columns[field]]
	plain, _ := r.table.Number(s) // empty, so not a number, if it is ambiguous
	n, err := rows.parse(plain)
	if err != nil || n > most {
		r.fail(field, "%s: expected a whole number from 0 to %d", decode.Quote(s), most)
		return 0
	}
	return n
}

// time returns seconds, or Unknown where there is no such column or no value.
func (r *openbRow) time(field string) int64 {
	at := r.columns[field]
	if at < 0 || r.cells[at] == "" {
		return Unknown
	}
	return r.number(field, workloads.MaxTime/1e9)
}
