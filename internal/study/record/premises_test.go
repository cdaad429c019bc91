package record

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestFoundNodesAndQuotasShareOnePremise(t *testing.T) {
	found := notice.Inferred{Quotas: "a=8,b=8"}
	got := SitePremises(&file.File{Assumed: append(found.Sentences(), notice.HostsText+"2 nodes of 8 GPUs")})
	if want := "your nodes and quotas are those found in the log"; len(got) != 1 || got[0] != want {
		t.Errorf("premises = %q, want only %q", got, want)
	}
}
