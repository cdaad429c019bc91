package traces

import (
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/joblist"
)

func TestEveryWrittenFormatKeepsWhatALogCovers(t *testing.T) {
	jobs := mustOpen(t, "testdata/podsets.jsonl").Jobs
	want := coverage.Coverage{CompleteFrom: 90 * time.Minute, Holes: []coverage.Hole{
		{Lacks: coverage.OtherUsers, Detail: "the jobs of others, which are hidden"}, {Lacks: coverage.Jobs, Detail: "2 lines"}}}
	for _, format := range []string{"csv", "jsonl", "parquet"} {
		if format == "parquet" && strconv.IntSize == 32 {
			continue // Parquet fails there
		}
		var b strings.Builder
		if err := WriteCovered(&b, format, joblist.Of(jobs), want); err != nil {
			t.Fatal(err)
		}
		read := mustRead(t, b.String(), "")
		if got := read.Coverage(); !reflect.DeepEqual(got, want) {
			t.Errorf("%s covers %+v, want %+v", format, got, want)
		}
		if !reflect.DeepEqual(read.Jobs, jobs) || len(read.Warnings) != len(want.Holes) {
			t.Errorf("%s has other jobs, or warnings beside its holes: %q", format, read.Warnings)
		}
	}
}
