package scenario

import (
	"maps"
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
)

var sizeClassName = regexp.MustCompile(`^gpus_\d+(_\d+)?$`)

func checkCorrection(c *file.Correction, r *stage.Report) {
	if c == nil {
		return
	}
	p := decode.At("correction", "factors")
	for _, name := range slices.Sorted(maps.Keys(c.Factors)) {
		if name != file.AllSizes && !sizeClassName.MatchString(name) {
			r.Fail(p.To(name), "expected all, or a size class such as gpus_2_8")
		}
	}
	all, ok := c.Factors[file.AllSizes]
	if !ok {
		r.Fail(p, "expected an entry all, which applies where a size class has none")
		return
	}

	r.Caveat("uncorrected-waits", "waits are as simulated; in a backtest under %s, the recorded mean wait was %.2f times the simulated one", c.Policy, all.Mean)
}
