package traces

import (
	"errors"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/coverage"
)

// badRow is the reason for the rows that Options.SkipBadRows leaves out.
const badRow skip = "bad row"

// badRow skips and counts the current row, or returns its error if that is not asked for.
func (r *reading) badRow(err error) error {
	e, positioned := errors.AsType[*decode.Error](err)
	switch {
	case !positioned:
		return err
	case !r.SkipBadRows && r.jobs > 0: // an error in the first row is more likely one of all rows
		e.Msg += "; skipBadRows (--skip-bad-rows) leaves such rows out"
		return e
	case !r.SkipBadRows:
		return e
	}
	if r.firstBadRow == nil {
		r.firstBadRow = e
	}
	r.trace.Skipped[string(badRow)]++
	return nil
}

// noteBadRows states what was skipped above every result, since the demand is lower for it. A large loss is a hole.
func (r *reading) noteBadRows() {
	if r.firstBadRow == nil {
		return
	}
	rows := text.Count(int(r.trace.Skipped[string(badRow)]), "bad row")
	r.trace.warnings.Add(notice.KindNotImported.Note("bad-rows", "%s", rows+" of "+text.Number(float64(r.trace.Rows), 0)+", first "+r.firstBadRow.Error()))
	share := r.lostShare()
	if coverage.Jobs.ForShare(share) == coverage.Load {
		detail := fmt.Sprintf("about %.0f%% of the log's GPU-hours were skipped with %s (repair the log or export it again)", 100*share, rows)
		r.trace.coverage.Add(coverage.Hole{Lacks: coverage.Load, Detail: detail})
	}
}
