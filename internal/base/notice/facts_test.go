package notice

import "testing"

func TestInferredSettingsSurviveTheirFactsAndNotes(t *testing.T) {
	for _, want := range []Inferred{
		{Quotas: "a=8,b c=16", StrictOrder: true, Borrowing: true, Packing: true},
		{Quotas: "a=8,b=16", WaitedAt: "a=8", MayPack: true, PodGPUs: "4", OwnNodes: "a100=2", Pools: "h100=3", UnusedHosts: "too few"},
		{Victims: "partition low", BeyondQuotas: "qos low", LacksPreemption: "no order", DiscardsMore: "twice as much"},
	} {
		var notes List
		for _, fact := range want.Facts() {
			notes.Add(fact.Note())
		}
		if got := notes.Facts().Inferred(); got != want {
			t.Errorf("inferred = %+v, want %+v", got, want)
		}
	}
}

func TestANoticeKeepsItsKindAsAFact(t *testing.T) {
	for _, kind := range []Kind{KindNotModelled, KindNotImported, KindGuessed} {
		given := kind.Note("any", "100 %% of {value}")
		fact, isFact := given.AsFact()
		if kept := fact.Note(); !isFact || kept.Kind != kind || kept.Text != given.Text {
			t.Errorf("%s: the fact %+v gives %+v, want %+v", kind, fact, kept, given)
		}
	}
	if _, isFact := Assumption("any", "a remark").AsFact(); isFact {
		t.Error("an ordinary assumption is a fact")
	}
}
