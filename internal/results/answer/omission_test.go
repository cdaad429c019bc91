package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestOnlyTheFormatBriefLeavesOutWhatIsNeedless(t *testing.T) {
	ofOther := notice.Doubt("ignored", "Other ignores it.")
	ofOther.Policies = []string{"other"}
	a := &Answer{Findings: notice.Findings{ofOther, notice.Doubt("needless", "Needless."), notice.Doubt("kept", "Kept.")}}
	a.Brief = &Brief{
		Table: BriefTable{
			Headings: []string{""},
			Columns:  []Column{{ID: IdleColumn}, {ID: RequeuesColumn}},
			Rows: []Row{
				{Labels: []string{"own"}, Cells: []string{"2", "3"}},
				{Labels: []string{"other"}, Cells: []string{"5", "6"}, Kind: OtherSchedulerRow},
			},
		},
		Also:            []Statement{{Sentences: Details("Gone.")}, {Sentences: slices.Concat(Plain("Stays."), Details("Gone."))}},
		OtherSchedulers: &Omission{Policies: []string{"own"}},
	}
	a.Brief.MakeDetails(Omission{Columns: []ColumnID{RequeuesColumn}, Codes: []notice.Code{"needless"}})

	short := a.shortened()
	if b := short.Brief; len(b.Table.Rows) != 1 || !slices.Equal(b.Table.Rows[0].Cells, []string{"2"}) || b.OmittedRows != 1 {
		t.Errorf("rows = %v with %d omitted, want the idle hours of the own row", b.Table.Rows, b.OmittedRows)
	}
	if also := short.Screen(Text).Lines; len(also) != 1 || also[0].Text != "Stays." || len(short.Findings) != 1 {
		t.Errorf("Also = %v with the findings %v, want one of each", also, short.Findings)
	}

	want := []string{"other", "5", "6"}
	for _, medium := range []Medium{Text, Page} {
		if s := a.Screen(medium); !slices.Equal(s.Table.Grid().Rows[2], want) || len(s.Caveats) != 3 {
			t.Errorf("medium %d: screen = %+v, want the row %q and all caveats", medium, s, want)
		}
	}
}

func TestABriefDropsOnlyTheFiguresThatItsTableHas(t *testing.T) {
	busy, alone := Sentence{Role: Figures, Text: "Busy.", Of: BusyColumn}, Sentence{Role: Figures, Text: "Buying alone takes 4 nodes.", Row: PurchaseRow}
	sentences := append(Decision.Of("Buy."), busy, alone)
	for name, c := range map[string]struct {
		table BriefTable
		want  []Sentence
	}{
		"neither": {BriefTable{}, sentences},
		"busy":    {BriefTable{Columns: []Column{{ID: BusyColumn}}}, []Sentence{sentences[0], alone}},
		"row":     {BriefTable{Rows: []Row{{Kind: PurchaseRow}}}, sentences[:2]},
	} {
		a := &Answer{Brief: &Brief{Sentences: sentences, Table: c.table}}
		if got := a.shortened().Brief.Sentences; !slices.Equal(got, c.want) {
			t.Errorf("%s: sentences = %v, want %v", name, got, c.want)
		}
		if got := a.Result().Headline; len(got) != len(sentences) {
			t.Errorf("%s: the JSON has only %q", name, got)
		}
	}
}

func TestABriefNamesInferredQuotasOnce(t *testing.T) {
	facts := notice.Facts{{Code: notice.FactQuotas, Value: "a=8"}}
	premises := []string{"pods are spread", facts.Inferred().QuotaPremise()}
	for want, findings := range map[int]notice.Findings{1: {facts[0].Note()}, 2: nil} {
		a := &Answer{Brief: &Brief{Sentences: Decision.Of("Buy."), Premises: premises}, Findings: findings}
		if got := a.shortened().Brief.Premises; !slices.Equal(got, premises[:want]) {
			t.Errorf("with the findings %v, the premises are %q", findings, got)
		}
	}
}

func TestOnlyTheFormatBriefLeavesOutBackground(t *testing.T) {
	background := Sentence{Text: "pods are large"}.AsBackground()
	a := &Answer{Brief: &Brief{Legend: []Sentence{background}, Assumed: []Sentence{background, {Text: "you run Kueue"}}, Demand: background}}

	if b := a.shortened().Brief; len(b.Legend) != 0 || len(b.Assumed) != 1 || b.Demand.Text != "" {
		t.Errorf("brief has legend %v, assumptions %v and demand %v, want only the assumption on Kueue", b.Legend, b.Assumed, b.Demand)
	}
	for name, whole := range map[string]*Answer{"table": a.lengthened(), "slides": a.ForSlides()} {
		if b := whole.Brief; len(b.Legend) != 1 || len(b.Assumed) != 2 || b.Demand.Text == "" {
			t.Errorf("%s has legend %v, assumptions %v and demand %v, want all of them", name, b.Legend, b.Assumed, b.Demand)
		}
	}
}

func TestABriefKeepsTheDoubtOnPackingUnlessItsHeadlineHasThatPremise(t *testing.T) {
	for _, premises := range [][]string{nil, {metrics.PodsAreSpread}} {
		a := &Answer{
			Brief:    &Brief{Sentences: Decision.Of("Pack pods."), Premises: premises},
			Findings: notice.Findings{notice.Fact{Code: notice.FactMayPack}.Note()},
		}
		if got, want := a.shortened().unstated().Has(notice.MayPack), premises == nil; got != want {
			t.Errorf("with the premises %q, the brief has the doubt = %v, want %v", premises, got, want)
		}
	}
}

func TestAGridThatStandsAloneKeepsOnlyTheDefinitionsOfItsLabels(t *testing.T) {
	for _, standsAlone := range []bool{true, false} {
		a := &Answer{Brief: &Brief{
			Grid:   &Grid{StandsAlone: standsAlone},
			Table:  BriefTable{Headings: []string{""}, Columns: []Column{{ID: IdleColumn}}, Rows: []Row{{Labels: []string{"a"}, Cells: []string{"1"}}}},
			Legend: []Sentence{Definition("", "packing", "a label"), Definition(IdleColumn, "idle", "a column")},
		}}
		rows, terms := 1, 2
		if standsAlone {
			rows, terms = 0, 1
		}
		if s := a.shortened().Screen(briefText); len(s.Table.Rows) != rows || len(s.Legend) != terms {
			t.Errorf("stands alone %t: the brief has %d rows and the legend %q, want %d and %d entries", standsAlone, len(s.Table.Rows), s.Legend, rows, terms)
		}
		if got := a.Screen(Text).Table.Rows; len(got) != 1 {
			t.Errorf("stands alone %t: the long formats have %d rows, want 1", standsAlone, len(got))
		}
	}
}

func TestOnlyBatchSchedulersLoseTheAssumptionsAboutKubernetes(t *testing.T) {
	assumed := notice.List{notice.Assumption("random-ties", "ties"), notice.Assumption("requests", "requests")}
	for want, policies := range map[int][][]string{1: {{"backfill"}, {"slurm", "backfill"}}, 2: {nil, {"gang"}, {"backfill", "gang"}}} {
		for _, labels := range policies {
			a := (&Answer{Assumptions: assumed, Findings: notice.Findings(assumed), Policies: labels}).ForItsPolicies()
			if len(a.Assumptions) != want || len(a.Findings) != want {
				t.Errorf("%q: %d assumptions and %d findings, want %d of each", labels, len(a.Assumptions), len(a.Findings), want)
			}
		}
	}
}
