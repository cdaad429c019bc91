package traces

import (
	"strings"
	"testing"
)

func TestTheNamespaceIsTheTenantUnlessATeamIsGiven(t *testing.T) {
	for _, c := range []struct {
		titles, cells string
		options       Options
		tenant, user  string
	}{
		{"namespace,owner", "lab,ann", Options{}, "lab", "ann"},
		{"Namespace", "lab", Options{}, "lab", ""},
		{"namespace,owner,team", "lab,ann,vision", Options{}, "vision", "ann"},
		{"namespace,owner,tenant", "lab,ann,vision", Options{}, "vision", "ann"},
		{"namespace,owner", "lab,ann", Options{Columns: map[string]string{"tenant": "owner"}}, "ann", "ann"},
		{"namespace,owner", "lab,ann", Options{Columns: map[string]string{"tenant": "none"}}, "", "ann"},
		{"owner", "ann", Options{}, "ann", "ann"},
	} {
		log := "submit_s,duration_s,gpus," + c.titles + "\n0,5,8," + c.cells
		trace, err := Read(strings.NewReader(log), "log", "", c.options)
		if err != nil {
			t.Fatal(err)
		}
		if j := trace.Jobs[0]; j.Tenant != c.tenant || j.User != c.user {
			t.Errorf("%s with %v: tenant = %q and user = %q, want %q and %q", c.titles, c.options.Columns, j.Tenant, j.User, c.tenant, c.user)
		}
	}
}
