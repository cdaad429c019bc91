package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// The codes of the sentences on Kubernetes' own gangs.
const (
	onNativeGangsCode  notice.Code = "native-gangs"
	onFewerVictimsCode notice.Code = "fewer-victims"
)

// changesOfNativeRow returns all in which the row with native gangs differs from today. r may be nil.
func changesOfNativeRow(r *metrics.Recommendation) []string {
	changes := []string{metrics.NativeGangsChange}
	if r == nil || r.NativeGangs == nil {
		return changes
	}
	return lists.Distinct(append(changes, r.NativeGangs.Changes...))
}

// besideNativeGangs names the other changes of the setup with native gangs.
func besideNativeGangs(n *metrics.NativeGangs) []string {
	words := map[string]string{"packing": "packing", metrics.QuotasChange: "higher quotas", metrics.UserLimitsChange: "higher user limits"}
	others := lists.Filter(n.Changes, func(change string) bool { return words[change] != "" })
	return lists.Map(others, func(change string) string { return words[change] })
}

// whyNativeGangs says how mature recommended native gangs are, and why the site needs no Kueue. It is nil for other changes.
func whyNativeGangs(r *metrics.Recommendation) []answer.Sentence {
	if !r.UsesNativeGangs() || r.NativeGangs == nil {
		return nil
	}
	sentences := []string{fmt.Sprintf("These native gangs need no Kueue, but they are in %s.", r.NativeGangs.Stage()),
		"Your cluster already serves their API. If it lacks the feature gate WorkloadWithJob, adding that gate restarts parts of the control plane."}
	if kueue := r.NativeGangs.WithKueue; kueue != nil {
		sentences = append(sentences, fmt.Sprintf("Kueue is not clearly better: with Kueue, %s.", delaysClause(*kueue)))
	}
	if ids := r.NativeGangs.ShortLastWaves; len(ids) > 0 {
		sentences = append(sentences, metrics.OnShortLastWaves(ids))
	}
	return answer.Coded(onNativeGangsCode, sentences...)
}

// OnNativeGangs says what native gangs would give a site to which they are not recommended, and what the next release saves
// a site that has them. It accepts nil.
func OnNativeGangs(r *metrics.Recommendation) (statements []answer.Statement) {
	if r == nil {
		return nil
	}
	if n := r.NativeGangs; n != nil && !r.UsesNativeGangs() && !r.MendsOnlyReplay() && !nobodyWaits(r) {
		setup := text.List(append(besideNativeGangs(n), fmt.Sprintf("Kubernetes' own gang scheduling (native gangs, in %s)", n.Stage())))
		if slices.Contains(r.Changes, "gang-admission") {
			setup += " in place of Kueue"
		}
		sentences := []string{fmt.Sprintf("With %s, %s.", setup, delaysClause(n.Delays))}
		if n.Delays.UndoneGPUHours > r.After.UndoneGPUHours && !n.Delays.LeaveOutMostWork() {
			sentences = append(sentences, fmt.Sprintf("Those delays leave out %s of the work, which never finishes.", share(n.Delays.UndoneShare, 1)))
		}
		if len(n.KindsWithoutPodGroups) > 0 {
			sentences = append(sentences, metrics.OnKindsWithoutPodGroups(n.KindsWithoutPodGroups))
		}
		if n.FewerVictims != nil {
			sentences = append(sentences, onFewerVictims(n.FewerVictims))
		}
		statements = append(statements, answer.Statement{Sentences: answer.Coded(onNativeGangsCode, sentences...)})
	}
	if r.FewerVictims != nil {
		statements = append(statements, answer.Statement{Sentences: answer.Coded(onFewerVictimsCode, onFewerVictims(r.FewerVictims))})
	}
	return statements
}

// nobodyWaits reports whether today's setup needs no change, and leaves native gangs no delay and no undone work to remove.
func nobodyWaits(r *metrics.Recommendation) bool {
	return !r.HasChanges() && r.Before.UndoneGPUHours == 0 && !FarApart(r.Before.MeanSeconds(), 0)
}

func onFewerVictims(v *metrics.FewerVictims) string {
	return fmt.Sprintf("Kubernetes 1.37 evicts more than a gang needs. Under 1.38, the preemptions fall from %s to %s, %s.",
		text.Number(v.Preemptions, 0), text.Number(v.PreemptionsAfter, 0), delaysClause(v.After))
}
