package site

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// withQuotasOfPeriod drops the changes of quotas that came after the end of the log, or of --to. The quota that a team had at that
// end then stands for today's, since a what-if on a later quota would change no job. A fact names the changes after the log.
func (c *cluster) withQuotasOfPeriod(f *file.File) (*file.File, error) {
	hasHistory := slices.ContainsFunc(f.Queues, func(q file.Queue) bool { return len(q.Earlier) > 0 })
	if c.log == nil || !hasHistory {
		return f, nil
	}
	endOfLog := record.PeriodOf(c.log).Last + 1
	end := endOfLog
	if c.cut != nil {
		cut, err := c.cut(f)
		if err != nil {
			return nil, err
		}
		if to := cut.Workload.Period.To; to != nil {
			end = min(end, to.Since(c.log.Start))
		}
	}

	var later []string
	var pairs []string
	for i, q := range f.Queues {
		at := slices.IndexFunc(q.Earlier, func(e file.EarlierQuota) bool { return e.Until.Since(c.log.Start) >= end })
		if at < 0 || q.Quota == nil {
			continue
		}
		quota := *q.Quota
		quota.GPU = q.Earlier[at].GPU
		pairs = append(pairs, fmt.Sprintf("queues[%d].quota", i), file.Block(quota), fmt.Sprintf("queues[%d].earlier", i), file.BlockOrNull(q.Earlier[:at]))
		if end == endOfLog {
			later = append(later, fmt.Sprintf("%s from %s", text.OneLine(q.Name), q.Earlier[at].Until))
		}
	}
	if later != nil {
		const mostNamed = 3
		pairs = append(pairs, "facts", file.BlockOrNull(f.Facts.With(notice.Fact{Code: notice.FactLaterQuotas, Value: text.Few(later, mostNamed)})))
	}
	return record.With(f, pairs...)
}
