package gate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// overview has a row for each policy of each scenario. In a large corpus, it leaves out the scenarios without a log that equal their baselines.
// It is empty unless a corpus is judged by its outcome.
func (g *Report) overview(scenarios []*Scenario) *tableprint.Grid {
	table := &tableprint.Grid{Header: []string{"scenario", "policy", "result", "job delay", "work delay", "worst group", "job delay after"}, Words: 3}
	if !g.ByOutcome {
		return table
	}
	const none = tableprint.None
	for _, s := range scenarios {
		if s.Policies == nil {
			table.Rows = append(table.Rows, []string{s.Name, none, "failed", none, none, none, none})
		}
		for k := range s.Policies {
			p := &s.Policies[k]
			row := []string{s.Name, p.Label, p.result(s), none, none, none, cell(p.JobDelay, tableprint.Rounded)}
			if o := p.Outcome; o != nil {
				copy(row[3:], []string{o.JobDelay.change(), o.WorkDelay.change(), o.worstGroup()})
			}
			if s.HasLog || row[2] != equalResult || len(scenarios) <= fewRows {
				table.Rows = append(table.Rows, row)
			}
		}
	}
	g.addMeans(table)
	return table
}

// addMeans ends an overview with the geometric means. Its columns of the two delays follow those of words.
func (g *Report) addMeans(table *tableprint.Grid) {
	if g.Tally == nil || g.Tally.Means == nil {
		return
	}
	means := g.Tally.Means
	row := make([]string, len(table.Header))
	row[0] = fmt.Sprint("geomean of ", means.Rows)
	row[table.Words] = signedPercent(means.JobDelay - 1)
	row[table.Words+1] = signedPercent(means.WorkDelay - 1)
	table.Rows = append(table.Rows, row)
}

const equalResult = "equal"

func (p *Policy) result(s *Scenario) string {
	switch {
	case p.Fails() || s.failsAsWhole():
		return "failed"
	case p.Outcome != nil && p.Outcome.Improves:
		return "better"
	case p.Outcome != nil:
		return "passed"
	case p.isNew():
		return "new"
	case p.Overruled != nil, p.Untested:
		return "untested"
	}
	return equalResult
}

// change gives that of a delay as a share. A large one that fails nothing would look like an error without its reason.
func (m Measure) change() string {
	const largeShare, largeSeconds = 0.12, 60 // beyond the least difference of the ranking
	switch {
	case m.Before == nil || m.After == nil:
		return tableprint.None
	case m.Rise() == 0:
		return noShare
	case *m.Before <= 0 || m.Rise() > *m.Before:
		return tableprint.Rounded(*m.Before) + " → " + tableprint.Rounded(*m.After) + m.doubt(m.Rise() > largeSeconds)
	}
	share := m.Rise() / *m.Before
	return signedPercent(share) + m.doubt(share > largeShare && m.Rise() > largeSeconds)
}

func (m Measure) doubt(isLarge bool) string {
	if isLarge && m.Trend == Steady {
		return " (unclear)"
	}
	return ""
}

// worstGroup names the queue, priority, tenant or size class that loses most: by lost jobs, then by the weight of the
// evidence, then by the rise of its delay.
func (o *Outcome) worstGroup() string {
	if len(o.Queues) > 0 && o.Queues[0].Lost > 0 {
		return "queue " + o.Queues[0].Name + " loses jobs"
	}

	var groups []loser
	for _, q := range o.Queues {
		l := loser{name: "queue " + q.Name, delay: q.Delay, fails: q.Harmed || q.Violated}
		if q.Delay.Trend != Worsened && q.WorkDelay.Trend == Worsened {
			l.name += " in work delay"
			l.delay = q.WorkDelay
		}
		if len(o.Queues) > 1 { // one queue has all jobs
			groups = append(groups, l)
		}
	}
	groups = append(groups, o.protectedTiers()...)
	for _, p := range o.Priorities {
		groups = append(groups, p.loser())
	}
	for _, t := range o.Tenants {
		if t.Delay.Trend == Worsened { // among many, one always rises by chance
			groups = append(groups, t.loser())
		}
	}
	for _, size := range o.Sizes {
		groups = append(groups, loser{name: size.Label, delay: size.Delay, fails: size.Harmed})
	}
	groups = slices.DeleteFunc(groups, func(l loser) bool { return l.delay.Rise() < 1 && !l.fails })
	if len(groups) == 0 {
		return tableprint.None
	}

	weight := func(l loser) int { return stats.OneIf(l.fails) + stats.OneIf(l.delay.Trend == Worsened) }
	worst := slices.MaxFunc(groups, func(a, b loser) int {
		return cmp.Or(weight(a)-weight(b), cmp.Compare(a.delay.Rise(), b.delay.Rise()))
	})
	return worst.name + ": " + worst.delay.change()
}
