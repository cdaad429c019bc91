package answer

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// checkWith has some share of the waiting for an outage, and 30 % for nodes.
func checkWith(outageShare float64, isLacking bool) *metrics.LogCheck {
	outage := metrics.NewCause(metrics.CauseOutage, outageShare, metrics.CauseDetail{Outages: &metrics.RecordedOutages{Count: 1}})
	rest := metrics.NewCause(metrics.Unexplained, 0.7-outageShare, metrics.CauseDetail{})
	waiting := &metrics.RecordedWaiting{NodesShare: 0.3, Causes: []metrics.Cause{outage}, Unexplained: &rest}
	return &metrics.LogCheck{Match: "poor", Statistic: "mean", Waiting: waiting, LacksWaiting: isLacking}
}

func TestTheFirstRowThatAppliesLeads(t *testing.T) {
	overload := &Overload{DemandGPUs: 120, GPUs: 96}
	forNodes := checkWith(0.25, true)
	forNodes.Waiting.NodesShare = 0.6

	for _, c := range []struct {
		name     string
		notes    notice.List
		check    *metrics.LogCheck
		overload *Overload
		want     Lead
	}{
		{"a stop", notice.List{notice.KindNotModelled.Note("a", "jobs are hidden; the simulated load is therefore wrong").Weighing(notice.StopsAnswer)}, checkWith(0.6, true), overload, StopLeads},
		{"jobs that never run", nil, &metrics.LogCheck{NeverRun: &metrics.NeverRun{Jobs: 3, OfJobs: 4}}, overload, StopLeads},
		{"a cause", nil, checkWith(0.6, true), overload, CauseLeads},
		{"the unexplained rest", nil, checkWith(0.2, true), overload, CauseLeads},
		{"a cause that the replay has", nil, checkWith(0.6, false), overload, OverloadLeads},
		{"a cause below nodes", nil, forNodes, nil, DecisionLeads},
		{"most of a stated wait", nil, &metrics.LogCheck{RecordedSeconds: 9000, ReplaySeconds: 4000, LacksWaiting: true}, nil, CauseLeads},
		{"under half of it", nil, &metrics.LogCheck{RecordedSeconds: 9000, ReplaySeconds: 5000, LacksWaiting: true}, nil, DecisionLeads},
		{"a doubt", notice.List{notice.Doubt("a", "the log is short")}, nil, nil, DecisionLeads},
	} {
		a := withBrief(c.notes...)
		a.Brief.Check = c.check
		a.Brief.Overload = c.overload
		if got := a.Lead(); got != c.want {
			t.Errorf("%s: got lead %d, want %d", c.name, got, c.want)
		}

		got := written(t, a, "brief")
		if strings.Count(got, "first wins.") != 1 || c.check != nil && c.check.Waiting != nil && strings.Count(got, "for an outage") != 1 {
			t.Errorf("%s: the decision and the cause do not stand once each:\n%s", c.name, got)
		}
	}
}

func TestAFindingThatTheHeadlineStatesIsNoCaveat(t *testing.T) {
	a := withBrief(notice.KindNotModelled.Note("a", "jobs are hidden; the simulated load is therefore wrong").Weighing(notice.StopsAnswer), notice.Doubt("b", "the log is short"))
	a.Brief.IsRefusal = true
	a.Brief.Stated = []notice.Code{"a"}

	s := a.Screen(Text)
	if !slices.Equal(s.Headline, Texts(a.Brief.Sentences)) || !slices.Equal(s.Caveats, []string{"The log is short."}) {
		t.Errorf("%+v", s)
	}
}

func TestOtherCaveatsDoNotDisplaceUnknownQuotas(t *testing.T) {
	findings := notice.Each("other", notice.MayReverse, "One.", "Two.", "Three.")
	findings.Add(notice.QueuesWithoutQuotas())

	a := &Answer{Brief: &Brief{}, Findings: notice.Findings(findings)}
	if got := a.Screen(Text).Caveats; !slices.Contains(got, notice.QueuesWithoutQuotas().Sentence()) {
		t.Errorf("the caveats are %q", got)
	}
}

func TestUnexplainedWaitingKeepsItsDoubtOnNodesInTheHeadline(t *testing.T) {
	for decision, wantsDoubt := range map[string]bool{NodesMayHelp: true, "Pack pods.": false} {
		a := &Answer{Brief: &Brief{Check: checkWith(0.1, true), Sentences: Decision.Of(decision)}}
		leading, displaced := a.statements(Text)
		headline := leading.Sentences

		hasDoubt := slices.Contains(headline, Sentence{Role: Reservation, Text: NodesMayHelp})
		isDisplaced := len(displaced[0].Sentences) > 0
		if hasDoubt != wantsDoubt || isDisplaced == wantsDoubt {
			t.Errorf("for the decision %q: headline = %v, displaced = %v", decision, headline, displaced)
		}
	}
}

func TestAHopelessTimeoutLeavesNoAdvice(t *testing.T) {
	a := withBrief(notice.Fact{Code: notice.FactHopelessTimeout, Value: "3m"}.Note())
	if leading, displaced := a.statements(Text); leading.Ruling.Kind != CannotTell || displaced != nil {
		t.Errorf("%v leads, and displaces %v", leading, displaced)
	}
}

func TestNoRowIsMarkedIfAllMissTheTarget(t *testing.T) {
	for kind, want := range map[Kind]bool{Buy: true, OutOfReach: false} {
		table := BriefTable{Headings: []string{""}, Rows: []Row{{Labels: []string{"backfill"}, Advised: true}}}
		a := &Answer{Brief: &Brief{Table: table, Ruling: Ruling{Kind: kind}}}
		if got := a.Screen(Text).Table.Rows[0].isMarked; got != want {
			t.Errorf("%s: the row is marked = %t, want %t", kind, got, want)
		}
	}
}
