package kubernetes

import (
	"errors"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario/workload"
)

// origin links a scenario field to its source object.
type origin struct {
	field string
	from  *kube.Object
	path  kube.Path
}

// recordOrigin records the source of the scenario value at field and steps.
func (im *importer) recordOrigin(o *kube.Object, path kube.Path, field string, steps ...any) {
	field = decode.Dotted(kube.At(field).To(steps...))
	im.origins = append(im.origins, origin{field, o, path})
}

// renamedFields maps scenario fields to object fields with a different name.
var renamedFields = map[string]kube.Path{
	"strategy": kube.At("spec", "queueingStrategy"), "admissionMode": kube.At("spec", "admissionScope", "admissionMode"),
	"fairWeight": kube.At("spec", "fairSharing", "weight"), "name": kube.At("metadata", "name"), "parent": kube.At("spec", "parentName"),
}

// locate repositions scenario errors in their source objects.
func (im *importer) locate(err error) error {
	list, ok := errors.AsType[decode.Errors](err)
	if !ok {
		return err
	}
	for _, e := range list {
		if at, ok := im.originOf(e); ok {
			e.File, e.Line, e.Column, e.Field = at.File, at.Line, at.Column, at.Field
		}
	}
	return list
}

// originOf positions an error using the longest matching field prefix.
func (im *importer) originOf(e *decode.Error) (*kube.Error, bool) {
	var best *origin
	for i := range im.origins {
		p := &im.origins[i]
		if rest, ok := strings.CutPrefix(e.Field, p.field); ok && (rest == "" || rest[0] == '.' || rest[0] == '[') && (best == nil || len(p.field) > len(best.field)) {
			best = p
		}
	}
	if best == nil {
		return im.originOfJob(e)
	}
	path := best.path
	for i, step := range strings.FieldsFunc(e.Field[len(best.field):], func(r rune) bool { return r == '.' || r == '[' || r == ']' }) {
		n, bad := strconv.Atoi(step)
		switch other, ok := renamedFields[step]; {
		case bad == nil:
			path = path.To(n)
		case ok && i == 0 && path == nil:
			path = other
		case i == 0 && path == nil:
			path = kube.At("spec", step)
		default:
			path = path.To(step)
		}
	}
	return best.from.Fail(path, ""), true
}

// originOfJob positions a trace error at its Workload.
func (im *importer) originOfJob(e *decode.Error) (*kube.Error, bool) {
	for i := range im.Jobs {
		msg, isAboutJob := strings.CutPrefix(e.Msg, workload.ErrorPrefix(im.Jobs[i].ID, im.Jobs[i].Row))
		if !isAboutJob {
			continue
		}
		ofJob := func(w *kube.Item[kube.Workload]) bool { return w.Namespace+"/"+w.Name == im.Jobs[i].ID }
		if w := lists.Find(im.dump.Workloads, ofJob); w != nil {
			e.Msg = msg
			return w.Fail(nil, ""), true
		}
	}
	return nil, false
}
