package record

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// This file has the name in --quotas that stands for all other teams, and checks the names that no job has.

const allOthers = "*"

func hasAllOthers(quotas []Quota) bool {
	return slices.ContainsFunc(quotas, func(q Quota) bool { return q.Name == allOthers })
}

// spreadAllOthers gives the quota of allOthers to each group that has none.
func (p *Proposal) spreadAllOthers() {
	at := slices.IndexFunc(p.Quotas, func(q Quota) bool { return q.Name == allOthers })
	if at < 0 {
		return
	}
	gpus := p.Quotas[at].GPUs
	p.Quotas = slices.Delete(p.Quotas, at, at+1)

	named := lists.Map(p.namedGroups(), func(q Quota) string { return q.Name })
	for _, name := range p.groups {
		if !slices.Contains(named, name) {
			p.Quotas = append(p.Quotas, Quota{Name: name, GPUs: gpus})
		}
	}
}

// checkUnknownNames looks at the names among some rows that no job has. A site's table may list queues without jobs, so most such
// names pass. But a name that differs from a logged one only in its case is an error.
//
// Beside *, or in a row with a date, a misspelt name would leave its team with another quota. The result has a fact on those names.
func (p *Proposal) checkUnknownNames(rows quotaRows) (notice.Facts, error) {
	coversAll := hasAllOthers(rows.today())
	isDated := map[string]bool{}
	for _, row := range lists.Filter(rows, quotaRow.isDated) {
		isDated[row.Name] = true
	}

	unknown, err := p.unknownAmong(lists.Map(p.namedGroups(), func(q Quota) string { return q.Name }))
	if err != nil {
		return nil, err
	}
	doubted := lists.Filter(unknown, func(name string) bool { return coversAll || isDated[name] })
	if len(doubted) == 0 {
		return nil, nil
	}
	return notice.Facts{{Code: notice.FactUnknownQuotas, Value: text.Few(doubted, 5)}}, nil
}

// unknownAmong returns the names that no job has. It fails if one differs from a logged name only in its case.
func (p *Proposal) unknownAmong(names []string) (unknown []string, err error) {
	for _, name := range names {
		if slices.Contains(p.groups, name) {
			continue
		}
		isAlike := func(logged string) bool {
			return strings.EqualFold(tableread.Composed(logged), tableread.Composed(name))
		}
		if at := slices.IndexFunc(p.groups, isAlike); at >= 0 {
			return nil, fmt.Errorf("--quotas: %q differs from the log's %s %q only in letter case or Unicode form: expected the name as the log writes it",
				name, p.kind, p.groups[at])
		}
		unknown = append(unknown, name)
	}
	return unknown, nil
}
