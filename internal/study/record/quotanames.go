package record

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
)

// This file has the names in --quotas that are no single queue or team: * for all others, and user:NAME.

const (
	allOthers  = "*"
	userPrefix = "user:"
)

// UserQuotas returns the value of --quotas that replays a limit of GPUs for each user, with its exceptions. It is "" for any other
// limit, and for one that may only be a chain of jobs or the throttle of an array. l may be nil.
func UserQuotas(l *metrics.RecordedLimit) string {
	if l == nil || l.Kind != metrics.OfUser || l.GPUs == 0 || l.Jobs == 1 || l.OfArrays {
		return ""
	}
	pairs := []string{Quota{userPrefix + allOthers, l.GPUs}.pair()}
	for _, e := range l.Exceptions {
		pairs = append(pairs, Quota{userPrefix + e.Name, e.GPUs}.pair())
	}
	return strings.Join(pairs, ",")
}

// ofUsers returns some quotas without their prefix, or nil unless all are those of users. Queues of the log that have such
// names win.
func ofUsers(quotas []Quota, s *scenario.Scenario) []Quota {
	lacksPrefix := func(q Quota) bool { return !strings.HasPrefix(q.Name, userPrefix) }
	if _, queues := groupsNamedIn(quotas, s); queues != nil || len(quotas) == 0 || slices.ContainsFunc(quotas, lacksPrefix) {
		return nil
	}
	return lists.Map(quotas, func(q Quota) Quota {
		q.Name = strings.TrimPrefix(q.Name, userPrefix)
		return q
	})
}

func hasAllOthers(quotas []Quota) bool {
	return slices.ContainsFunc(quotas, func(q Quota) bool { return q.Name == allOthers })
}

// spreadAllOthers gives the quota of allOthers to each group that has none. A misspelt name would then go unnoticed, so the
// result has a fact on the names that are in no job.
func (p *Proposal) spreadAllOthers() notice.Facts {
	at := slices.IndexFunc(p.Quotas, func(q Quota) bool { return q.Name == allOthers })
	if at < 0 {
		return nil
	}
	gpus := p.Quotas[at].GPUs
	p.Quotas = slices.Delete(p.Quotas, at, at+1)

	named := lists.Map(p.namedGroups(), func(q Quota) string { return q.Name })
	for _, name := range p.groups {
		if !slices.Contains(named, name) {
			p.Quotas = append(p.Quotas, Quota{Name: name, GPUs: gpus})
		}
	}

	unknown := lists.Filter(named, func(name string) bool { return !slices.Contains(p.groups, name) })
	if len(unknown) == 0 {
		return nil
	}
	return notice.Facts{{Code: notice.FactUnknownQuotas, Value: text.Few(unknown, 5)}}
}
