package quickstart

import (
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
)

// Complete gives a scenario that names a log what that log has on the command line, for each field that it leaves out. It returns
// any other scenario as it is. So it does an invalid one, whose caller may yet complete it, or will report its errors. The cache may be nil.
func Complete(f *file.File, dir string, cache *workload.Traces) *file.File {
	isGenerated := file.Or(f.Workload.Logged, file.Logged{}).PolicyFromFlag
	hasScheduler := f.Cluster.Imported || f.Manifests != ""
	if !f.IsOpen() || isGenerated || hasScheduler {
		return f
	}

	// The fields count as flags, which overrule the defaults.
	stated := &Changes{}
	stated.Set(f.Origin(), "workload.trace.file", file.Block(f.Workload.Trace.File))
	stated.copyFields(f, nil, func(field string) bool { return field != "workload" })
	stated.copyFields(f, decode.At("workload"), func(field string) bool { return field != "workload.trace" })
	if choosesPolicies := f.States("policies") || f.States("packing") || f.States("steps"); !choosesPolicies {
		stated.Set(generated, "steps", "true")
	}

	start, invalid := newFrom(f, stated, dir, cache)
	if invalid != nil {
		return f
	}
	complete, invalid := start.File()
	if invalid != nil {
		return f
	}
	return complete
}
