package file

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func parsedWith(t *testing.T, fields string) *File {
	t.Helper()
	f, err := Parse("test", []byte("{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}}, "+
		"workload: {jobs: [{id: a, gpus: 1, duration: 1h}]}, "+fields+"}"))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// flagOverrides parses the arguments of --set.
func flagOverrides(t *testing.T, arguments ...string) (overrides []Override) {
	t.Helper()
	for _, argument := range arguments {
		path, value, _ := strings.Cut(SpellOut(argument), "=")
		o, err := Set("--set", path, value)
		if err != nil {
			t.Fatal(err)
		}
		overrides = append(overrides, o)
	}
	return overrides
}

func TestNoTimeoutTurnsWaitForPodsReadyOff(t *testing.T) {
	const fiveMinutes = "waitForPodsReady: {timeout: 5m, blockAdmission: true}"
	for _, c := range []struct {
		fields string
		set    []string
		want   *Duration // nil: off
	}{
		{fiveMinutes, []string{"timeout=none"}, nil},
		{fiveMinutes, []string{"timeout=null"}, nil},
		{"", []string{"timeout=null"}, nil},
		{"", []string{"timeout=off", "waitForPodsReady.blockAdmission=true"}, nil},
		{"", []string{"waitForPodsReady.blockAdmission=null"}, nil},
		{fiveMinutes, []string{"timeout=none", "timeout=1m"}, new(Duration(time.Minute))},
		{"", []string{"waitForPodsReady={}"}, new(Duration(0))},
	} {
		f, err := parsedWith(t, c.fields).With(flagOverrides(t, c.set...)...)
		if err != nil {
			t.Fatal(err)
		}
		got := f.WaitForPodsReady
		if (got == nil) != (c.want == nil) || got != nil && got.Timeout != *c.want {
			t.Errorf("%q with %q: waitForPodsReady = %+v, want the timeout %v", c.fields, c.set, got, c.want)
		}
	}
}

func TestQuotaHolders(t *testing.T) {
	f := parsedWith(t, `queues: [{name: a, quota: {gpu: 4}}, {name: b, resourceGroups: [{flavors: [{name: h100, quota: {gpu: 4}}]}]}]`)
	for argument, want := range map[string][]string{
		"quota.a=8":                                    {"a"},
		"quota.b/h100=8":                               {"b"},
		"queues[1].borrowingLimit.gpu=8":               {"b"},
		"queues=[{name: c}, {name: d}]":                {"c", "d"},
		"policies[volcano].queues[a].capability.gpu=8": {"a"},
		"slurm.accounts[lab].users[ann].grpTRES.gpu=8": {"ann"},
		"queues[a].strategy=StrictFIFO":                nil,
		"timeout=5m":                                   nil,
	} {
		if got := f.QuotaHolders(flagOverrides(t, argument)[0]); !slices.Equal(got, want) {
			t.Errorf("%s: holders = %q, want %q", argument, got, want)
		}
	}
}
