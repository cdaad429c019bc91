package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

func TestOnlyTheFormatBriefLeavesOutWhatIsNeedless(t *testing.T) {
	ofOther := notice.Doubt("ignored", "Other ignores it.")
	ofOther.Policies = []string{"other"}
	a := &Answer{Findings: notice.Findings{ofOther, notice.Doubt("needless", "Needless."), notice.Doubt("kept", "Kept.")}}
	a.Brief = &Brief{
		Table: tableprint.Grid{
			Header: []string{"", "idle", "requeues"},
			Rows:   [][]string{{"own", "2", "3"}, {"others", "", ""}, {"other", "5", "6"}},
		},
		Also:            []string{"Gone.", "Stays: gone."},
		Needless:        Omission{Columns: []string{"requeues"}, Words: []string{"Gone.", ": gone"}, Findings: []notice.Code{"needless"}},
		OtherSchedulers: Omission{FromRow: "others", Policies: []string{"own"}},
	}

	short := a.shortened()
	if b := short.Brief; len(b.Table.Rows) != 1 || !slices.Equal(b.Table.Rows[0], []string{"own", "2"}) || b.OmittedRows != 1 {
		t.Errorf("rows = %q with %d omitted, want the idle hours of the own row", b.Table.Rows, b.OmittedRows)
	}
	if !slices.Equal(short.Brief.Also, []string{"Stays."}) || len(short.Findings) != 1 {
		t.Errorf("Also = %q with the findings %v, want one of each", short.Brief.Also, short.Findings)
	}

	want := []string{"other", "5", "6"}
	for _, medium := range []Medium{Text, Page} {
		if s := a.Screen(medium); !slices.Equal(s.Table.Rows[2], want) || len(s.Caveats) != 3 {
			t.Errorf("medium %d: screen = %+v, want the row %q and all caveats", medium, s, want)
		}
	}
}
