package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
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
