package record

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestFoundNodesAndQuotasShareOnePremise(t *testing.T) {
	found := notice.Inferred{Quotas: "a=8,b=8"}
	got := SitePremises(&file.File{Facts: found.Facts().With(notice.Fact{Code: notice.FactHosts, Value: "2 nodes of 8 GPUs"})})
	if want := "your nodes and quotas are those found in the log"; len(got) != 1 || got[0] != want {
		t.Errorf("premises = %q, want only %q", got, want)
	}
}
