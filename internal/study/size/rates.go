package size

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/holds"
)

// Growth is how the user expects demand to grow each month. gangplan never derives it from a log.
type Growth struct {
	Rate    float64            // of the teams that ByTeam lacks; 0.05 is 5 %
	ByTeam  map[string]float64 // may be nil
	Through *file.Moment       // the end of a schedule of purchases, or nil
}

// ParseGrowth parses --growth, as 5% or llm=10%,2%, and --through, which may be "".
func ParseGrowth(rates, through string) (g Growth, err error) {
	byName := map[string]float64{}
	for part := range strings.SplitSeq(rates, ",") {
		at := strings.LastIndex(part, "=")
		team := strings.TrimSpace(part[:max(0, at)])
		if _, isRepeated := byName[team]; isRepeated {
			return g, fmt.Errorf("--growth %s: expected one rate for each team, and at most one for all others, as in llm=10%%,2%%", rates)
		}
		byName[team], err = parseRate(team, part[at+1:])
		if err != nil {
			return g, err
		}
	}
	g.Rate = byName[""]
	delete(byName, "")
	if len(byName) > 0 {
		g.ByTeam = byName
	}

	if through == "" {
		return g, nil
	}
	if !g.IsStated() {
		return g, errors.New("--through needs --growth, such as 5% or llm=10%,vision=2%")
	}
	g.Through, err = parseThrough(through)
	return g, err
}

// parseRate takes a percentage, which may be negative for a single team. The team is "" for all others.
func parseRate(team, rate string) (float64, error) {
	fall, falls := strings.CutPrefix(strings.TrimSpace(rate), "-")
	if !falls || team == "" {
		return ParsePercent("--growth", rate)
	}
	share, invalid := ParsePercent("--growth", fall)
	if invalid != nil || share >= 1 {
		return 0, fmt.Errorf("--growth %s=%s: expected a fall of less than 100%% a month, such as -20%%", team, rate)
	}
	return -share, nil
}

// parseThrough takes a last day, a last month such as 2026-12, or a time of at least a day.
func parseThrough(through string) (*file.Moment, error) {
	if first, isNoMonth := time.Parse("2006-01", through); isNoMonth == nil {
		through = first.AddDate(0, 1, -1).Format(time.DateOnly)
	}
	end := new(file.Moment)
	if err := end.FromText(through); err != nil {
		return nil, fmt.Errorf("--through %w", err)
	}
	if end.IsDate() || int64(*end) >= demand.Day {
		return end, nil
	}

	if months, isNoCount := strconv.Atoi(strings.TrimSuffix(through, "m")); isNoCount == nil && strings.HasSuffix(through, "m") && months > 0 {
		return nil, fmt.Errorf("--through %s: m stands for minutes: for %s, write %dd, or name the last month as in 2027-06",
			through, text.Count(months, "month"), 30*months)
	}
	return nil, fmt.Errorf("--through %s: expected at least a day, as in 360d, or a date or month such as 2027-06", through)
}

// IsStated reports whether the user has given some rate.
func (g Growth) IsStated() bool { return g.Rate != 0 || g.ByTeam != nil }

func (g Growth) teams() []string { return slices.Sorted(maps.Keys(g.ByTeam)) }

// Flags returns those that ParseGrowth reads.
func (g Growth) Flags() (flags []string) {
	rates := lists.Map(g.teams(), func(team string) string { return team + "=" + PercentOf(g.ByTeam[team]) })
	if g.Rate != 0 {
		rates = append(rates, PercentOf(g.Rate))
	}
	if len(rates) > 0 {
		flags = append(flags, "--growth", strings.Join(rates, ","))
	}
	if g.Through != nil {
		flags = append(flags, "--through", g.Through.String())
	}
	return flags
}

// Words follow "with".
func (g Growth) Words() string {
	if g.ByTeam == nil {
		return PercentOf(g.Rate) + " more demand each month"
	}
	var parts []string
	var lastVerb string
	add := func(who string, rate float64) {
		verb := " growing"
		if rate < 0 {
			verb = " shrinking"
		}
		if verb != lastVerb {
			who += verb
		}
		parts, lastVerb = append(parts, who+" by "+PercentOf(math.Abs(rate))), verb
	}
	for _, team := range g.teams() {
		add(text.OneLine(team), g.ByTeam[team])
	}
	if g.Rate != 0 {
		add("the others", g.Rate)
	}
	parts[0] += " a month"
	return text.List(parts)
}

// Check fails if the growth names a team without jobs in an evaluator's scenario, or a date that its log rules out.
func (g Growth) Check(e *study.Evaluator) error {
	if g.ByTeam == nil && g.Through == nil {
		return nil
	}
	s, _, err := e.Resolve(nil)
	if err != nil {
		return err
	}

	shares := g.sharesOfTeams(s)
	delete(shares, "")
	for _, team := range g.teams() {
		if _, hasJobs := shares[team]; !hasJobs {
			const most = 8
			known := slices.Sorted(maps.Keys(shares))
			return fmt.Errorf("--growth: no job has the team %q%s: the teams are %s", team, text.Hint(team, known), cmp.Or(text.Few(known, most), "none"))
		}
		if g.hasOnlyAddedJobs(s, team) {
			return fmt.Errorf("--growth: the team %q has only added jobs, which do not grow: leave out its rate, and add as many jobs as you expect", team)
		}
	}
	_, err = g.months(s, endOfLog(s))
	return err
}

// hasOnlyAddedJobs reports whether a scenario adds jobs to a log that has none of a team.
func (g Growth) hasOnlyAddedJobs(s *scenario.Scenario, team string) bool {
	teamOf, areAdded := demand.TeamRuleFor(g.teams(), s.Config.DistinctTemplates()), s.AddedJobs()
	for i, isAdded := range areAdded {
		if !isAdded && teamOf(s.Config.Template(i)) == team {
			return false
		}
	}
	return areAdded != nil
}

// sharesOfTeams divides the work that arrives in a scenario.
func (g Growth) sharesOfTeams(s *scenario.Scenario) map[string]float64 {
	teamOf, shares := demand.TeamRuleFor(g.teams(), s.Config.DistinctTemplates()), map[string]float64{}
	var all float64
	for i := range s.Config.NumJobs() {
		j := s.Config.Job(i)
		shares[teamOf(&j)] += demand.ArrivingWork(&j)
		all += demand.ArrivingWork(&j)
	}
	for team := range shares {
		shares[team] /= max(1, all)
	}
	return shares
}

// A Demand is that of a scenario after some months of growth.
type Demand struct {
	Factor float64 // of all work, over today's

	base     *file.File
	ofOthers float64
	byTeam   map[string]float64
}

// After returns the function that gives the demand of a scenario after some months. A period of a log may lack some of the teams.
func (g Growth) After(s *scenario.Scenario) func(months float64) Demand {
	shares := g.sharesOfTeams(s)
	return func(months float64) Demand {
		d := Demand{base: s.Parsed(), ofOthers: math.Pow(1+g.Rate, months), byTeam: map[string]float64{}}
		d.Factor = d.ofOthers
		for _, team := range g.teams() {
			if share, hasJobs := shares[team]; hasJobs {
				d.byTeam[team] = math.Pow(1+g.ByTeam[team], months)
				d.Factor += float64(share * (d.byTeam[team] - d.ofOthers))
			}
		}
		return d
	}
}

// ofFastest returns the factor of the team that has grown most, or of all others.
func (d Demand) ofFastest() float64 {
	return slices.Max(append(slices.Collect(maps.Values(d.byTeam)), d.ofOthers))
}

// isTooLarge reports whether copies of the jobs no longer stand for the demand.
func (d Demand) isTooLarge() bool {
	const mostOfTeam = 20 // even if it is small
	for _, factor := range d.byTeam {
		if factor > mostOfTeam {
			return true
		}
	}
	return d.Factor >= maxGrowth
}

// Pairs is MoreDemand for this demand. The factor of a team stands in place of scale.demand, and so includes the stated one.
func (d Demand) Pairs(samePeaks bool) []string {
	pairs := holds.MoreDemand(d.base, d.ofOthers, samePeaks)
	if len(d.byTeam) == 0 {
		return pairs
	}
	ofTeams := map[string]float64{}
	for team, factor := range d.byTeam {
		ofTeams[team] = math.Round(1e6*factor*cmp.Or(d.base.Scale.Demand, 1)) / 1e6
	}
	return append(pairs, "scale.tenantDemand", file.Block(ofTeams))
}
