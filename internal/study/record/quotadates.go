package record

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// This file gives the queues the quotas that they had before today's, and tests those dates against the log.

// history returns the settings for the rows that have a date, as With takes them, and a fact on each date that the log contradicts.
// The first quota of a group also holds before its date, so that no job lacks a quota.
func (p *Proposal) history(rows quotaRows, s *scenario.Scenario) (pairs []string, facts notice.Facts, err error) {
	if !slices.ContainsFunc(rows, quotaRow.isDated) {
		return nil, nil, nil
	}

	log := timelinesOf(p.grouping, s)
	var contradictions []string
	for _, own := range rows.byName() {
		name, last := own[0].Name, own[len(own)-1]
		switch {
		case last.from == 0:
			continue
		case last.from.IsDate() && s.Start.IsZero():
			return nil, nil, fmt.Errorf("--quotas: %s has a quota from %s, but the log has no dates: expected a time such as 14d", name, last.from)
		case len(own) > 1 && (name == allOthers || p.ofModels != nil):
			return nil, nil, fmt.Errorf("--quotas: %s has quotas from several dates: expected one quota for *, and no dates beside quotas by GPU model", name)
		}

		if clause := log.contradiction(name, own, s); clause != "" {
			contradictions = append(contradictions, clause)
		}
		earlier := own.earlier()
		if at := slices.IndexFunc(p.Quotas, func(q Quota) bool { return q.Name == name }); earlier != nil {
			if p.hasOthers { // their queue comes first
				at++
			}
			pairs = append(pairs, fmt.Sprintf("queues[%d].earlier", at), file.Block(earlier))
		}
	}

	const mostNamed = 3
	if more := len(contradictions) - mostNamed; more > 0 {
		contradictions = append(contradictions[:mostNamed], "the dates of "+text.Count(more, "further "+p.kind)+" do not fit either")
	}
	if contradictions != nil {
		facts = notice.Facts{{Code: notice.FactMisdatedQuotas, Value: strings.Join(contradictions, "; ")}}
	}
	return pairs, facts, nil
}

// contradiction returns a clause on the first date among the rows of one group that the recorded starts refute, or "". A date may
// be off by a day, since a table often gives no time.
//
// Use above every stated quota says nothing about a date. The group has borrowed then, or a quota is wrong.
func (log *timelines) contradiction(name string, rows quotaRows, s *scenario.Scenario) string {
	group := log.of(name)
	if len(group.rises) == 0 {
		return ""
	}
	if first := group.rises[0].time; first+demand.Day < rows[0].from.Since(s.Start) {
		return fmt.Sprintf("%s ran jobs on %s, but has a quota only from %s", name, dayAt(first, s), rows[0].from)
	}

	var largest int64
	for _, row := range rows {
		largest = max(largest, milliOf(row.GPUs))
	}
	for i, row := range rows {
		from, until := int64(0), int64(math.MaxInt64)
		if i > 0 {
			from = row.from.Since(s.Start) + demand.Day
		}
		if i+1 < len(rows) {
			until = rows[i+1].from.Since(s.Start) - demand.Day
		}
		for _, rise := range group.rises {
			if from <= rise.time && rise.time < until && milliOf(row.GPUs) < rise.milli && rise.milli <= largest {
				return fmt.Sprintf("%s used %s GPUs on %s, when its stated quota was %s", name, gpusIn(rise.milli), dayAt(rise.time, s), text.Trimmed(row.GPUs, 3))
			}
		}
	}

	// A cut that is dated too late leaves no use above a quota, but jobs that wait at the lower one.
	last := rows[len(rows)-1]
	if cut := log.cutOf(name); cut != nil && len(rows) > 1 && cut.milli == milliOf(last.GPUs) && cut.time+demand.Day < last.from.Since(s.Start) {
		return fmt.Sprintf("%s waited at %s GPUs from %s, but has that quota only from %s", name, gpusIn(cut.milli), dayAt(cut.time, s), last.from)
	}
	return ""
}

func milliOf(gpus float64) int64 { return int64(math.Round(gpus * topology.Milli)) }

func gpusIn(milli int64) string { return text.Trimmed(float64(milli)/topology.Milli, 3) }

// dayAt words the day of some ns from a scenario's time 0.
func dayAt(at int64, s *scenario.Scenario) string {
	if s.Start.IsZero() {
		return fmt.Sprintf("day %d", at/demand.Day+1)
	}
	day, _, _ := strings.Cut(file.MomentAt(at, s.Start).String(), "T")
	return day
}

// An earlierQuota is a file.EarlierQuota in ns from time 0, and in milli-GPU.
type earlierQuota struct{ until, milli int64 }

// earlierQuotasOf returns those of each queue that has any, the earliest first.
func earlierQuotasOf(s *scenario.Scenario) map[string][]earlierQuota {
	all := map[string][]earlierQuota{}
	for _, q := range s.Parsed().Queues {
		for _, e := range q.Earlier {
			all[q.Name] = append(all[q.Name], earlierQuota{e.Until.Since(s.Start), int64(*e.GPU)})
		}
	}
	return all
}
