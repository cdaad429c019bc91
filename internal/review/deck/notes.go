package deck

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// This file has the assumptions in the appendix of a deck.

// leastPoints is the size of type down to which a table of the appendix stays on one page.
const leastPoints = 11

// assumptions has all that the answer rests on, the caveats for which the slide on risks has no room, and the figures of any tiers.
func (r Result) assumptions() []*Slide {
	t := &figure.Table{Header: []string{"subject", "value", "source"}, Words: 3, IsAiry: true}
	grounds := slices.Concat(r.groundsOfSite(), r.Answer.Grounds())
	_, others := r.risks()
	for _, risk := range others {
		subject, source := "Caveat", answer.FromMeasuring
		if limitsModel(risk.Note) || r.Answer.Assumptions.Has(risk.Note.Code) || risk.Note.Code == answer.MadeUpJobs {
			subject, source = "Simulation", answer.FromGuess
		}
		if risk.Note.Code != notice.ChangeInPlace { // the inferred settings have their own rows
			grounds = append(grounds, answer.Ground{Subject: subject, Value: risk.Text, Source: source})
		}
	}
	t.Rows = lists.Map(lists.Distinct(grounds), func(g answer.Ground) []string { return []string{g.Subject, g.Value, string(g.Source)} })
	slides := paginated(&Slide{Kind: AssumptionsSlide, Title: "Appendix: what the answer rests on", Table: t, Foot: r.Answer.Brief.Subject})

	if g := r.Answer.Brief.Tiers.Table(r.Answer.Brief.Check); g.Rows != nil {
		tiers := &figure.Table{Header: g.Header, Rows: g.Rows, Words: g.Words, IsAiry: true}
		slides = append(slides, paginated(&Slide{Kind: AssumptionsSlide, Title: "Appendix: the waits of each priority", Table: tiers})...)
	}
	return slides
}

// groundsOfSite has the jobs, and what the look back knows of the cluster.
func (r Result) groundsOfSite() []answer.Ground {
	grounds := []answer.Ground{{Subject: "Jobs", Value: "They come from a scenario, and not from a log.", Source: answer.FromGuess}}
	if log := r.Log; log != nil {
		jobs := fmt.Sprintf("There are %s over %s, from %s.", text.Count(log.Jobs-log.Added, "job"), ranking.LengthInWords(log.Seconds), text.OneLine(log.Name))
		grounds[0].Value, grounds[0].Source = jobs, answer.FromLog
	}
	if r.LookBack == nil {
		return grounds
	}

	inferred := notice.List(r.Answer.Findings).Only(notice.ChangeInPlace).Facts().Inferred()
	if r.LookBack.GPUs > 0 && inferred.Hosts == "" {
		grounds = append(grounds, answer.Ground{Subject: "Cluster", Value: "It has " + tableprint.GPUs(r.LookBack.GPUs) + " today.", Source: answer.FromUser})
	}
	withQuota := lists.Filter(r.LookBack.Months, func(row lookback.Row) bool { return row.QuotaGPUs != nil })
	quotas := lists.Distinct(lists.Map(withQuota, func(row lookback.Row) string { return text.OneLine(row.Team) + " " + text.Trimmed(*row.QuotaGPUs, 1) }))
	hasChanged := notice.List(r.Answer.Findings).Has(notice.ChangedSite) // the months then have means of several quotas
	if len(quotas) > 1 && inferred.Quotas == "" && !hasChanged {
		grounds = append(grounds, answer.Ground{Subject: "Quotas", Value: "The teams have these GPUs: " + text.Few(quotas, mostTeams) + ".", Source: answer.FromUser})
	}
	if price := r.price(); price != "" {
		grounds = append(grounds, answer.Ground{Subject: "Price", Value: "A GPU-hour costs " + price + ".", Source: answer.FromUser})
	}
	return grounds
}

// paginated divides a slide whose table is too long for one page.
func paginated(s *Slide) []*Slide {
	return lists.Map(s.Page().Paginate(leastPoints), func(page *figure.Chart) *Slide {
		part := *s
		part.Table = page.Table
		return &part
	})
}
