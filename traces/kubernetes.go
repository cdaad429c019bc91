package traces

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"strings"

	"github.com/gangplan/gangplan/internal/limits"
	"github.com/gangplan/gangplan/traces/kube"
)

func looksLikeKubernetes(head []byte) bool {
	return bytes.Contains(head, []byte("apiVersion:")) || bytes.Contains(head, []byte(`"apiVersion":`))
}

// readKubernetes converts Kueue Workloads if there are any, since they record actual times, and
// otherwise Pods, Jobs and replica controllers.
func readKubernetes(src *source, o Options) ([]job, error) {
	src.limit.most = math.MaxInt // a dump may be one line
	d := &kube.Dump{}
	if err := d.Add(src.name, src); err != nil {
		return nil, objectError(err)
	}
	var jobs []job
	if len(d.Workloads) > 0 {
		list, warnings, err := d.Jobs(nil)
		if err != nil {
			return nil, objectError(err)
		}
		jobs, src.warnings = list, append(src.warnings, warnings...)
	} else {
		m, err := d.Manifests(kube.ManifestOptions{Duration: o.Duration})
		if err != nil {
			return nil, objectError(err)
		}
		jobs, src.budgets, src.warnings = m.Jobs, m.Budgets, append(src.warnings, m.Warnings...)
	}
	if err := limits.Jobs.Check(int64(len(jobs))); err != nil {
		return nil, src.errorAt(0, 0, "", "the objects make %v", err)
	}
	src.warnings = append(src.warnings, ignoredWarnings(d)...)
	return jobs, nil
}

// ignoredWarnings returns warnings for unmodelled fields and ignored kinds.
func ignoredWarnings(d *kube.Dump) (warnings []string) {
	if list := d.NotModelled(); len(list) > 0 {
		warnings = append(warnings, "not modelled: "+strings.Join(list, ", "))
	}
	var kinds []string
	for _, k := range d.Ignored {
		kinds = append(kinds, fmt.Sprintf("%d %s", k.Count, k.Name))
	}
	if len(kinds) > 0 {
		warnings = append(warnings, "objects that make no pods were left out: "+strings.Join(kinds, ", "))
	}
	return warnings
}

// objectError converts the first error of package kube to an *Error.
func objectError(err error) error {
	if list, ok := errors.AsType[kube.Errors](err); ok {
		err = list[0]
	}
	if e, ok := errors.AsType[*kube.Error](err); ok {
		return (*Error)(e)
	}
	return err
}
