package quickstart

import (
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim"
)

// Complete fills in the fields that a written scenario leaves out. A log gets what it has on the command line, and a mix alone gets
// the control plane that init writes. Complete returns any other scenario as it is. So it does an invalid one, whose caller may yet
// complete it, or will report its errors. The cache may be nil.
func Complete(f *file.File, dir string, cache *workload.Traces) *file.File {
	isGenerated := file.Or(f.Workload.Logged, file.Logged{}).PolicyFromFlag
	hasScheduler := f.Cluster.Imported || f.Manifests != ""
	switch {
	case isGenerated || hasScheduler || !file.Or(f.Infer, true):
		return f
	case f.Workload.IsMixAlone():
		return completeMix(f)
	case f.Workload.Trace != nil:
		return completeLog(f, dir, cache)
	}
	return f
}

func completeMix(f *file.File) *file.File {
	defaults := omittedControlPlane(f)
	defaults.Set(generated, "infer", "false") // a default that a later change removes must not come back
	complete, invalid := defaults.Apply(f)
	if invalid != nil {
		return f
	}
	return complete
}

// omittedControlPlane returns the defaults of made-up jobs for the fields that a scenario leaves out. A stated null declines one.
func omittedControlPlane(f *file.File) *Changes {
	stated := &Changes{}
	stated.copyFields(f, nil, func(string) bool { return true })
	_, omitted := controlPlane(sim.Kubernetes.Name).Split(func(o file.Override) bool { return stated.Sets(o.Field()) })
	if stated.needsDefaultTimeout() {
		omitted.Set(generated, "waitForPodsReady", "{}")
	}
	return omitted
}

func completeLog(f *file.File, dir string, cache *workload.Traces) *file.File {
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
