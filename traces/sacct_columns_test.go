package traces

import (
	"maps"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/slurm"
)

// sacctWith is an export of one job that waited for an hour, with some further columns.
func sacctWith(columns, cells string) string {
	return "JobID|State|Submit|Start|End|AllocTRES|" + columns +
		"\n1|COMPLETED|2026-03-02T00:00:00|2026-03-02T01:00:00|2026-03-02T02:00:00|billing=100,cpu=2,gres/gpu=1,node=1|" + cells + "\n"
}

func TestUIDNamesTheUserUnlessUserDoes(t *testing.T) {
	for _, c := range []struct{ columns, cells, user, tenant string }{
		{"UID", "1001", "1001", "1001"},
		{"UID|Account", "1001|lab", "1001", "lab"},
		{"UID|Account", "1001|", "1001", "1001"},
		{"UID|User", "1001|ann", "ann", "ann"},
	} {
		if j := mustRead(t, sacctWith(c.columns, c.cells), "sacct").Jobs[0]; j.User != c.user || j.Tenant != c.tenant {
			t.Errorf("%s: the user is %q and the tenant %q, want %q and %q", c.columns, j.User, j.Tenant, c.user, c.tenant)
		}
	}
}

func TestSacctKeepsTheReasonAndTheBilling(t *testing.T) {
	for reason, want := range map[string]map[int64]string{"QOSMaxGRESPerUser": {1: "QOSMaxGRESPerUser"}, "None": nil, "Priority": nil} {
		log := slurm.AccountingOf(mustRead(t, sacctWith("Reason", reason), "sacct"))
		if _, gpu := log.BillingWeights(); !maps.Equal(log.Reasons, want) || gpu != 100 {
			t.Errorf("%s: the reasons are %v and a GPU costs %g, want %v and 100", reason, log.Reasons, gpu, want)
		}
	}
}

func TestAColumnMayOccurTwiceWithTheSameValues(t *testing.T) {
	if j := mustRead(t, sacctWith("User|User", "ann|ann"), "sacct").Jobs[0]; j.User != "ann" {
		t.Errorf("the user is %q, want ann", j.User)
	}
	_, err := Read(strings.NewReader(sacctWith("User|User", "ann|bo")), "t", "sacct", Options{})
	if want := `User: the column is duplicated, with the values "ann" and "bo" in one row: remove or rename one of the two`; err == nil || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("error = %v, want %s", err, want)
	}
}

func TestAFirstRowWithDatesIsNoHeader(t *testing.T) {
	const row = "7|ann|gpu|8|FAILED|2026-03-02T00:00:00|2026-03-02T01:00:00|2026-03-02T02:00:00\n"
	_, err := Read(strings.NewReader(row+row), "t", "", Options{})
	if err == nil || !strings.Contains(err.Error(), "seems to lack its header") || strings.Contains(err.Error(), "--columns") {
		t.Errorf("error = %v, want one on the missing header", err)
	}
}
