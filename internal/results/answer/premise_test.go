package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestThePremiseOfPackingPrecedesOtherDoubts(t *testing.T) {
	notes := notice.List{notice.Doubt(notice.PoorMatch, "Poor match."), notice.Doubt(notice.MayPack, "Only if spread.")}
	if got := Headline([]string{"Pack."}, notes, notice.Note.Brief); !slices.Equal(got, []string{"Pack.", "Only if spread.", "Poor match."}) {
		t.Error(got)
	}
}
