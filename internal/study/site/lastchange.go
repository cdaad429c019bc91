package site

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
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

// judgeSinceLastChange serves a what-if on a quota that has changed within the log. That changes only today's quota, so the jobs
// from before would dilute its effect. The site then gets the period since that change, in which the earlier jobs
// still occupy the cluster. varied has the paths of any axes.
func (s *Site) judgeSinceLastChange(varied []string) error {
	today := s.Today()
	asked := lists.Filter(today.Queues, func(q file.Queue) bool {
		changed := lists.Find(s.Base.Queues, func(other *file.Queue) bool { return other.Name == q.Name })
		isSet := changed != nil && !reflect.DeepEqual(changed.Quota, q.Quota)
		return len(q.Earlier) > 0 && (isSet || slices.Contains(varied, file.PathOf("quota."+q.Name)))
	})
	if len(asked) == 0 || today.Workload.Trace == nil {
		return nil
	}
	logged, _, invalid := record.AsLogged(s.On(today))
	if invalid != nil { // the command completes or refuses it
		return nil
	}

	// Of several such quotas, the one that changed last decides.
	var name string
	var change file.Moment
	for _, q := range asked {
		if until := q.Earlier[len(q.Earlier)-1].Until; name == "" || until.Since(logged.Start) > change.Since(logged.Start) {
			name, change = q.Name, until
		}
	}
	jobs := record.PeriodOf(logged)
	from := change.Since(logged.Start)
	if from <= jobs.First { // every job has today's quota
		return nil
	}

	var pairs []string
	var facts notice.Facts
	if from <= jobs.Last {
		pairs = []string{periodField + ".from", change.String()}
		facts = notice.Facts{{Code: notice.FactSinceQuotaChange, Field: name, Value: change.String()}}
	}
	if span := max(0, jobs.Last-from); span < int64(shortestCycle) {
		detail := fmt.Sprintf("on %s, and the log has only %s after that", change, tableprint.Rounded(float64(span)/1e9))
		facts = facts.With(notice.Fact{Code: notice.FactRecentQuotaChange, Field: name, Value: detail})
	}
	return s.edit(func(f *file.File) (_ *file.File, err error) {
		if pairs != nil {
			f, err = record.WithoutMatch(f)
		}
		if err != nil {
			return nil, err
		}
		return record.With(f, slices.Concat(pairs, []string{"facts", file.BlockOrNull(f.Facts.With(facts...))})...)
	})
}
