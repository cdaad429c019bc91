package scenario

import (
	"cmp"
	"io"
	"sync"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/traces"
)

// Traces caches traces for the scenarios of one directory, so that each file is read and hashed
// once. It is safe for concurrent use.
type Traces struct {
	Stdin io.Reader // if not nil, the file called -

	mu   sync.Mutex
	read map[traceKey]*sharedTrace
}

// traceKey is the canonical form of a Trace without its window.
type traceKey string

// loadedTrace is a trace whose sorted jobs are in a list instead of Trace.Jobs.
type loadedTrace struct {
	traces.Trace
	jobs *joblist.List

	assumptions, warnings notice.List
}

// sharedTrace is a trace and the hash of its file. Its jobs must not be changed.
type sharedTrace struct {
	mu    sync.Mutex // held while it is read
	input file.Input

	// byNodeGPUs has the trace for each size of node, or under anyNodeGPUs if that changes nothing.
	byNodeGPUs map[int64]*loadedTrace
}

const anyNodeGPUs = -1

func (t *Traces) of(key traceKey) *sharedTrace {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.read == nil {
		t.read = map[traceKey]*sharedTrace{}
	}
	if t.read[key] == nil {
		t.read[key] = &sharedTrace{byNodeGPUs: map[int64]*loadedTrace{}}
	}
	return t.read[key]
}

// trace returns a trace whose jobs may be changed, or nil.
func (r *resolver) trace(p decode.Path, given *file.Trace, format string, options traces.Options) *loadedTrace {
	options.Objects, options.NodeGPUs = r.objects, r.nodeGPUs()
	if r.traces == nil {
		return r.readTrace(p, given, format, options)
	}
	key := *given
	key.Format, key.Window = format, nil
	s := r.traces.of(traceKey(canonical(key)) + traceKey(r.objects))
	s.mu.Lock()
	defer s.mu.Unlock()
	t := cmp.Or(s.byNodeGPUs[anyNodeGPUs], s.byNodeGPUs[options.NodeGPUs])
	if t == nil {
		t = r.readTrace(p, given, format, options)
		if t == nil {
			return nil
		}
		s.input = r.out.Inputs[len(r.out.Inputs)-1]
		if t.assumptions.Has(notice.SplitByNodeSize) {
			s.byNodeGPUs[options.NodeGPUs] = t
		} else {
			s.byNodeGPUs[anyNodeGPUs] = t
		}
	} else {
		r.out.Inputs = append(r.out.Inputs, s.input)
	}
	own := *t
	own.jobs = own.jobs.Clone()
	return &own
}

func (r *resolver) readTrace(p decode.Path, given *file.Trace, format string, options traces.Options) *loadedTrace {
	var out *loadedTrace
	before := r.errs.Len()
	r.input(p, given.File, given.SHA256, func(shown string, in io.Reader) {
		jobs := &joblist.List{}
		t, err := traces.Stream(in, shown, format, options, jobs.Append)
		if err != nil {
			r.traceError(p.To("file"), err)
			return
		}
		if t.Origin != 0 {
			for _, j := range jobs.Edit() {
				t.Rebase(j)
			}
		}
		jobs.Sort()
		out = &loadedTrace{Trace: *t, jobs: jobs}
		out.assumptions, out.warnings = t.TypedNotes()
	})
	if r.errs.Len() > before {
		return nil
	}
	return out
}
