package manifests

import (
	"errors"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/results/gate"
)

// FaultIn returns the fault in the manifests under a path that an error reports. It returns nil for any other error,
// such as a missing file or a folder that is not rendered.
func FaultIn(path string, err error) *decode.Error {
	fault, _ := errors.AsType[*decode.Error](err)
	several, _ := errors.AsType[decode.Errors](err)
	if len(several) > 0 {
		fault = several[0]
	}
	names, _ := kubernetes.Files(path) // an unreadable path has no such fault
	if fault == nil || fault.Line == 0 || fault.Msg == errTooDeep.Error() || !slices.Contains(names, fault.File) {
		return nil
	}
	return fault
}

// Repair is Compare for a base with a fault, which cannot be simulated. Both scenarios are those of after. before is
// nil if the fault kept it from being read.
func (s *Site) Repair(before, after *Set, fault *decode.Error) (*Change, error) {
	c, err := s.Compare(after, after)
	if err != nil {
		return nil, err
	}
	outages := after.outages()
	if before != nil {
		outages = append(after.outagesNotIn(before), rejectedUpdates(before, differences(before, after))...)
		c.Review.Quotas = changedQuotas(before, after)
	}
	c.Review.Outages = lists.Map(outages, after.report)
	c.Review.InvalidBase, _, _ = strings.Cut(fault.Error(), "\n")
	c.Review.Before = gate.Side{Path: fault.File, Scheduler: c.Review.After.Scheduler}
	return c, nil
}
