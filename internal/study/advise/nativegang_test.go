package advise

import (
	"errors"
	"testing"

	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

func TestTheTopologyOfNativeGangsIsARequiredRack(t *testing.T) {
	const racks = `cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
workload: {models: llm, jobs: [{id: j, gpus: 16, duration: 1h}]}
`
	const fabric = "fabric: h100-ndr\n"
	for _, c := range []struct {
		fields, level string
		isRefused     bool
	}{
		{fabric + "policies: [native-gang]", "rack", false},
		{fabric + "policies: [{name: native-gang, kubernetes: '1.37'}]", "rack", false},
		{fabric + "policies: [{name: native-gang, kubernetes: '1.35'}]", "", true},
		{fabric + "policies: [{name: native-gang, requiredLevel: rack}]", "", false},
		{"policies: [native-gang]", "", false},
	} {
		site := siteOf(parse(t, racks+c.fields), "")
		st, err := site.apply(levers.Topology, site.today)
		_, isRefused := errors.AsType[levers.Refusal](err)
		if err != nil && !isRefused {
			t.Fatal(err)
		}

		level := ""
		if st != nil {
			level = st.to.Policy().Params["requiredLevel"]
		}
		if level != c.level || isRefused != c.isRefused {
			t.Errorf("%s: level = %q with the error %v, want %q", c.fields, level, err, c.level)
		}
	}
}
