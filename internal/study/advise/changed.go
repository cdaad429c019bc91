package advise

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
)

// stepCandidates has the candidates that make each row of a comparison in steps. Kueue places a job in one rack only if
// the job asks for that, so topology includes locality.
var stepCandidates = map[metrics.StepName][]string{
	metrics.PackingStep:  {"packing"},
	metrics.GangStep:     {"gang-admission"},
	metrics.TopologyStep: {"topology", "locality"},
	metrics.BorrowingRow: {"borrowing"},
}

// stepWith returns the row that makes a candidate, or "" for a setting that none makes.
func stepWith(candidate string) metrics.StepName {
	for step, names := range stepCandidates {
		if slices.Contains(names, candidate) {
			return step
		}
	}
	return ""
}

// candidatesOf returns the candidates that make a step from a scenario of one policy.
func candidatesOf(from *scenario.Scenario, step metrics.StepName) []string {
	addsKueue := from.Policies[0].Name == "per-pod" && (step == metrics.GangStep || step == metrics.TopologyStep)
	if addsKueue && PerPodIgnoresQuotas(from) {
		return append(slices.Clone(stepCandidates[step]), "borrowing") // fixed quotas would be a second change
	}
	return stepCandidates[step]
}

// PerPodIgnoresQuotas reports whether the site has limits that are no ResourceQuotas, as a Slurm site or an older scenario has.
func PerPodIgnoresQuotas(s *scenario.Scenario) bool {
	return HasQuotas(s) && len(s.Config.ResourceQuotas) == 0
}

// HasQuotas reports whether the site has limits.
func HasQuotas(s *scenario.Scenario) bool {
	f := s.Parsed()
	return f.DescribesSlurm() || slices.ContainsFunc(f.Queues, file.Queue.HasLimit)
}

// Changed returns a scenario of one policy after a step, or nil if that does not apply to it. A candidate that the search would
// leave out does not apply, and the search says why. The error says that the scenario cannot even be written with its own policy.
func Changed(s *scenario.Scenario, step metrics.StepName) (*scenario.Scenario, error) {
	steps, err := applyEach(s, candidatesOf(s, step))
	if len(steps) == 0 || !slices.Contains(stepCandidates[step], steps[0].name) {
		return nil, err
	}
	return steps[len(steps)-1].to.Scenario, nil
}

// questionOf returns a question without a budget for a resolved scenario of one policy, and that scenario as today's setup.
func questionOf(s *scenario.Scenario) (q *Question, today *levers.Setup, err error) {
	q = &Question{Runs: math.MaxInt, trials: new(trials)}
	q.resolve = func(overrides []file.Override) (*scenario.Scenario, *file.File, error) {
		f, err := s.Parsed().Vary(overrides...)
		if err != nil {
			return nil, nil, err
		}
		changed, err := s.WithFile(f)
		return changed, f, err
	}

	today = &levers.Setup{Scenario: s, File: s.Parsed()}
	today.Overrides, today.Key, err = today.OverridesAfter(levers.OnlyPolicy(today.Policy()))
	return q, today, err
}

func applyEach(s *scenario.Scenario, names []string) (steps []*step, err error) {
	q, start, err := questionOf(s)
	if err != nil {
		return nil, err
	}

	at := start
	for _, name := range names {
		st, leftOut := q.apply(name, at)
		if st != nil && leftOut == nil {
			steps, at = append(steps, st), st.to
		}
		if _, isInvalid := errors.AsType[decode.Errors](leftOut); isInvalid {
			if _, _, err := q.resolve(start.Overrides); err != nil {
				return nil, err
			}
		}
	}
	return steps, nil
}

// ChangesFlag returns the value of --changes that repeats a recommendation. A stored run has no file that could state how far
// the limits rise, so those changes carry their values, as in quotas=1.5 for a factor, and user-limits=12 for GPUs.
func ChangesFlag(r *metrics.Recommendation) string {
	changes := slices.Clone(r.Changes)
	if at := slices.Index(changes, metrics.QuotasChange); at >= 0 && r.RaiseQuotas != 0 {
		changes[at] = fmt.Sprintf("%s=%g", metrics.QuotasChange, r.RaiseQuotas)
	}
	if at := slices.Index(changes, metrics.UserLimitsChange); at >= 0 && r.RaiseUserLimit != 0 {
		changes[at] = fmt.Sprintf("%s=%g", metrics.UserLimitsChange, r.RaiseUserLimit)
	}
	return strings.Join(changes, ",")
}

// parseChanges reads the parts of ChangesFlag. factor and userGPUs are 0 unless a part states them.
func parseChanges(parts []string) (changes []string, factor, userGPUs float64, err error) {
	for _, part := range parts {
		if stated, hasFactor := strings.CutPrefix(part, metrics.QuotasChange+"="); hasFactor {
			factor, err = strconv.ParseFloat(stated, 64)
			if err != nil || !(factor > 1) {
				return nil, 0, 0, fmt.Errorf("--changes %q: expected a factor above 1, as in %s=1.5", part, metrics.QuotasChange)
			}
			part = metrics.QuotasChange
		}
		if stated, hasGPUs := strings.CutPrefix(part, metrics.UserLimitsChange+"="); hasGPUs {
			userGPUs, err = strconv.ParseFloat(stated, 64)
			if err != nil || !(userGPUs > 0 && userGPUs <= 1e9) {
				return nil, 0, 0, fmt.Errorf("--changes %q: expected a number of GPUs, as in %s=12", part, metrics.UserLimitsChange)
			}
			part = metrics.UserLimitsChange
		}
		changes = append(changes, part)
	}
	return changes, factor, userGPUs, levers.CheckNames("--changes", changes)
}

// With returns a scenario of one policy after the parts of a ChangesFlag. It warns of those that do not apply to it.
func With(ctx context.Context, s *scenario.Scenario, parts []string) (*scenario.Scenario, error) {
	changes, factor, userGPUs, err := parseChanges(parts)
	if err == nil && userGPUs != 0 {
		s, err = record.ScenarioWith(s, file.RaiseUserLimitPath, strconv.FormatFloat(userGPUs, 'f', -1, 64))
	}
	if err != nil {
		return nil, err
	}
	if len(s.Policies) > 1 {
		return nil, errors.New("--changes: the runs have several policies: name one with --policy")
	}
	q, today, err := questionOf(s)
	if err != nil {
		return nil, err
	}
	if slices.Contains(changes, metrics.QuotasChange) {
		today.QuotaGap, err = gapBeforeResizing(s, factor)
		if err != nil {
			return nil, err
		}
	}

	changed := newSearch(ctx, q, today, 1).optionOf(changes)
	for _, name := range changes {
		if !slices.Contains(changed.levers, name) {
			changed.Warnings.Add(notice.Doubt("change-not-made", "The change %s is in place already, or does not apply to this run.", name))
		}
	}
	return changed.Scenario, nil
}

// gapBeforeResizing returns the gap of the listed nodes if the quotas follow the cluster. As in Choice.On, the raised ones then grow with it.
// A factor other than 0 replaces that of the scenario.
func gapBeforeResizing(s *scenario.Scenario, factor float64) (*quotagap.Gap, error) {
	f := new(*s.Parsed())
	f.Scale.RaiseQuotas = cmp.Or(factor, f.Scale.RaiseQuotas)
	if f.Scale.GrowsQuotas() {
		f.Scale.Cluster, f.Scale.Nodes = 0, nil
	}
	listed, err := s.WithFile(f)
	if err != nil {
		return nil, err
	}
	listed.SetPolicies(s.Policies)
	return quotagap.Of(listed), nil
}

// nouns has words that can follow "with", for the changes whose names cannot.
var nouns = map[string]string{
	levers.NativeGangs:   "native gangs",
	levers.GangAdmission: "gang admission",
	"strategy":           "the other strategy",
	"backfill-window":    "a longer backfill window",
	FairShare:            "the other setting of fair share",
	metrics.QuotasChange: "raised quotas",
	"user-limits":        "higher limits for users",
	"timeout":            "a shorter timeout",
	"longer-timeout":     "a longer timeout",
}

// InWords names the changes that With takes, for the headline of a what-if.
func InWords(parts []string) []string {
	return lists.Map(parts, func(part string) string {
		name, _, _ := strings.Cut(part, "=")
		return cmp.Or(nouns[name], name)
	})
}
