package traces

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/workloads"
)

// arrivals draws the submissions of a log that has none.
type arrivals struct {
	poisson bool
	gap     float64 // mean, in seconds
	next    int64
}

var arrivalModel = regexp.MustCompile(`^synthetic:(?:batch|(poisson|uniform)(?::(\d{1,9}(?:\.\d+)?)/h)?)$`)

func (r *reading) setArrivals() error {
	if r.Arrivals == "" {
		return nil
	}
	if m := arrivalModel.FindStringSubmatch(r.Arrivals); m != nil {
		rate, _ := strconv.ParseFloat(cmp.Or(m[2], "60"), 64)
		if m[1] == "" {
			r.trace.assumptions.Add(notice.Assumption(notice.SyntheticArrivals, "arrivals are synthetic, not from the trace: all jobs at time 0").Weighing(notice.MayChange))
			return nil
		} else if rate >= 0.001 {
			r.arrivals = arrivals{poisson: m[1] == "poisson", gap: 3600 / rate}
			r.trace.assumptions.Add(notice.Assumption(notice.SyntheticArrivals, "arrivals are synthetic, not from the trace: %s, %g jobs an hour, in row order", m[1], rate).Weighing(notice.MayChange))
			return nil
		}
	}
	return fmt.Errorf("arrivals %s: expected synthetic:poisson:60/h, synthetic:uniform:60/h or synthetic:batch",
		decode.Quote(r.Arrivals))
}

// submit replaces a job's submission. The draws depend on the rows only, so that every seed and
// policy sees one trace.
func (a *arrivals) submit(j *job) {
	j.Submit, j.RecordedWait = a.next, 0
	j.Conditions = j.Conditions.ForCopy("")
	gap := a.gap
	if a.poisson {
		gap *= rng.Exp(rng.Hash(0, rng.Arrival, uint64(j.Row), 0))
	}
	if gap > 0 {
		a.next = min(a.next+rng.QuantiseMicros(gap), workloads.MaxTime)
	}
}
