package plots

import (
	"fmt"
	"io/fs"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/sim"
)

// stored is an in-memory implementation of Tables.
type stored struct{ jobs, ledger, queues, series *parquet.Table }

// cut returns the named columns of a table.
func cut(t *parquet.Table, names []string) (*parquet.Table, error) {
	if t == nil {
		return nil, fmt.Errorf("no table: %w", fs.ErrNotExist)
	}
	for i, name := range names {
		if at := t.Index(name); at != i {
			return nil, fmt.Errorf("column %q is at %d, expected at %d", name, at, i)
		}
	}
	return t, nil
}

// Jobs gives job i the tenant i%2, i GPU-hours in each account and a recorded wait of i minutes.
func (s stored) Jobs(names ...string) (*parquet.Table, error) {
	kind, derived := map[string]parquet.Kind{"tenant": parquet.String, "recorded_wait_ns": parquet.Int64}[names[0]]
	if !derived {
		return cut(s.jobs, names)
	}
	var columns []parquet.Column
	for _, name := range names {
		columns, kind = append(columns, parquet.Column{Name: name, Kind: kind}), parquet.Float64
	}
	t := parquet.NewTable(columns...)
	for i := range s.jobs.Rows() {
		if names[0] == "tenant" {
			t.AppendString(0, fmt.Sprint("team-", i%2))
		} else {
			t.AppendInt64(0, int64(i)*60e9)
		}
		for k := range names[1:] {
			t.AppendFloat64(k+1, float64(i))
		}
	}
	return t, nil
}

func (s stored) Ledger(names ...string) (*parquet.Table, error) { return cut(s.ledger, names) }
func (s stored) Queues(names ...string) (*parquet.Table, error) { return cut(s.queues, names) }
func (s stored) DemandByModel() ([]metrics.ModelDemand, error)  { return nil, nil }
func (s stored) Series(names ...string) (*parquet.Table, error) { return cut(s.series, names) }

// jobWithWait is a job with a wait in s, or -1 for one that never started.
func jobWithWait(wait float64) job { return job{counted: true, wait: wait, gpus: 8, queue: "default"} }

// jobsOf is jobs.parquet of some jobs; those that are not counted were carried.
func jobsOf(jobs ...job) *parquet.Table {
	var columns []parquet.Column
	for i, name := range jobColumns {
		kind := parquet.Int64
		switch {
		case i == 1:
			kind = parquet.Bool
		case i == 0 || i == 4:
			kind = parquet.String
		case i >= 7 && i <= 9:
			kind = parquet.Float64
		}
		columns = append(columns, parquet.Column{Name: name, Kind: kind})
	}
	t := parquet.NewTable(columns...)
	for _, j := range jobs {
		t.AppendString(0, "finished")
		t.AppendBool(1, !j.counted)
		if j.wait < 0 {
			t.AppendNull(2)
		} else {
			t.AppendInt64(2, int64(j.wait*1e9))
		}
		t.AppendInt64(3, int64(j.gpus*1000))
		t.AppendString(4, j.queue)
		t.AppendInt64(5, j.requeues)
		t.AppendInt64(6, int64(j.run*1e9))
		for k, v := range []float64{j.allReduce, j.locality, j.contention} {
			if v == 0 {
				t.AppendNull(7 + k)
			} else {
				t.AppendFloat64(7+k, v)
			}
		}
		for c := range sim.NumCauses {
			t.AppendInt64(10+int(c), j.evictions[c])
		}
	}
	return t
}

// runOf is a run of some jobs. Its summary has the figures that a title quotes.
func runOf(label string, jobs ...job) Run {
	r := Run{Label: label, Summary: &metrics.Summary{}, Tables: stored{jobs: jobsOf(jobs...)}}
	r.Summary.Metrics = figuresOf(jobs)
	return r
}

func figuresOf(jobs []job) metrics.Values {
	var w waits
	requeues := 0.0
	for _, j := range jobs {
		requeues += float64(j.requeues)
		switch {
		case !j.counted:
		case j.wait < 0:
			w.values = append(w.values, math.Inf(1))
		default:
			w.values = append(w.values, j.wait)
		}
	}
	slices.Sort(w.values)

	p95 := metrics.Value{Name: p95Wait, Null: true}
	if isNumber(w.quantile(95)) {
		p95 = metrics.Value{Name: p95Wait, Number: w.quantile(95)}
	}
	return append(metricValues("jobs.submitted", float64(len(w.values)), metrics.Requeues, requeues), p95)
}

// The names that an answer gives the policies.
const kueue, kubeScheduler = "Kueue", "kube-scheduler"

// metricValues builds Values from name and number pairs.
func metricValues(pairs ...any) (out metrics.Values) {
	for i := 0; i < len(pairs); i += 2 {
		v, ok := pairs[i+1].(float64)
		out = append(out, metrics.Value{Name: pairs[i].(string), Number: v, Null: !ok})
	}
	return out
}

// drawn builds a chart and checks that it renders.
func drawn(t *testing.T, kind string, in *Input, o Options) *figure.Chart {
	t.Helper()
	c, err := try(kind, in, o)
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Write(&strings.Builder{}, "svg"); err != nil {
		t.Fatal(err)
	}
	return c
}

func slideOf(t *testing.T, kind string, in *Input, o Options) Slide {
	t.Helper()
	k, err := Find(kind)
	if err != nil {
		t.Fatal(err)
	}
	slide, err := k.Draw(in, o)
	if err != nil {
		t.Fatal(err)
	}
	return slide
}

func try(kind string, in *Input, o Options) (*figure.Chart, error) {
	k, err := Find(kind)
	if err != nil {
		return nil, err
	}
	slide, err := k.Draw(in, o)
	if err != nil {
		return nil, err
	}

	// The title is that of the slide, and the caption is whole.
	c := slide.Alone()
	c.Caption = slide.Chart.Caption
	return c, nil
}

// points formats the points of a named line.
func points(p *figure.Panel, name string) string {
	i := slices.IndexFunc(p.Lines, func(l figure.Line) bool { return l.Name == name })
	if i < 0 {
		return "no line " + name
	}
	var parts []string
	for _, at := range p.Lines[i].Points {
		parts = append(parts, fmt.Sprintf("%g:%.4g", at.X, at.Y))
	}
	return strings.Join(parts, " ")
}

func names(p *figure.Panel) (out []string) {
	for _, l := range p.Lines {
		out = append(out, l.Name)
	}
	return out
}

func wantText(t *testing.T, what, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("%s:\n%s\nwant\n%s", what, got, want)
	}
}

// wantError requires an error that contains want.
func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("error %v, want %q", err, want)
	}
}

func sprint(things ...any) string { return strings.TrimSpace(fmt.Sprintln(things...)) }
