package sweep

import (
	"bytes"
	"testing"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

func TestTheIndexIsWrittenAsOneValueWouldBe(t *testing.T) {
	s := fixedSweep(1, 2, 3, 4, 5, 6)
	s.Name, s.Cells[0].Policy = "<a>\n  \"cells\": [", "<b>"
	f, err := s.Finding(s.AllCells())
	if err != nil {
		t.Fatal(err)
	}
	f.Sentences = []string{"a & b"}
	want, err := tableprint.JSON(withFinding{s, f, f.Answer.Findings, f.Answer.Result()})
	if err != nil {
		t.Fatal(err)
	}
	var got bytes.Buffer
	if err := s.writeJSON(&got, f); err != nil || got.String() != string(want) {
		t.Errorf("got %v:\n%s\nwant:\n%s", err, &got, want)
	}
}
