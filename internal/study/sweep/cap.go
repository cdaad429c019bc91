package sweep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// cutsOffWork reports whether the values are limits at which jobs end for good. They lower the demand by a loss, so none is advised.
func (d *Dimension) cutsOffWork() bool {
	return slices.ContainsFunc(d.Paths, func(path string) bool { return strings.HasSuffix(path, ".set.maxDuration") })
}

// capCost returns the sentence on the work delays with and without a cap, if a target takes the place of the effect. A cap
// helps to meet a target on the first waits, and the answer must not pass that off as a plain gain.
func (r briefing) capCost() []string {
	if len(r.targets) == 0 {
		return nil
	}

	// 1. The caps are the values of an axis, or all cells have the same.
	line, phrase := []*Setup{r.Base}, func(*Setup) string { return "the cap" }
	if at := slices.IndexFunc(r.Dimensions, func(d *Dimension) bool { return d.Sets("maxTime") }); at >= 0 {
		line, phrase = r.line(r.Base, r.Dimensions[at]), r.Dimensions[at].Phrase
	}
	capped := lists.Filter(line, func(s *Setup) bool { return s.Runs[0].Capped != nil })
	if capped == nil {
		return nil
	}
	delays := lists.Map(evenlySpaced(capped, mostValues), func(s *Setup) string { return WorkDelay.Text(s) + " with " + phrase(s) })

	// 2. The other side is a cell without a cap, or else today's cluster.
	if uncapped := slices.IndexFunc(line, func(s *Setup) bool { return s.Runs[0].Capped == nil }); uncapped >= 0 {
		delays = append(delays, WorkDelay.Text(line[uncapped])+" without a cap")
	} else if r.Baseline != nil {
		delays = append(delays, WorkDelay.Text(r.Baseline)+" today")
	}

	subject := "The work delay"
	if sizes := r.sizeAxes(); sizes != nil {
		subject = "On " + sizes.phrase(r.Base) + ", the work delay"
	}
	return []string{fmt.Sprintf("%s is %s.", subject, text.List(delays))}
}
