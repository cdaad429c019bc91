package site

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/record"
)

// hostsLog has two jobs a day on the host a1, of which the second waits for some hours, and one on b1 to b3. Each class is
// a partition and its constraints.
func hostsLog(busy, quiet string, wait int) string {
	log := "JobID|Partition|Constraints|State|Submit|Start|End|AllocTRES|NodeList\n"
	for day := 1; day <= 20; day++ {
		add := func(class string, submit, start, nodes int, hosts string) {
			at := func(hour int) string { return fmt.Sprintf("2026-03-%02dT%02d:00:00", day, hour) }
			log += fmt.Sprintf("%d|%s|COMPLETED|%s|%s|%s|gres/gpu=%d,node=%d|%s\n", 24*day+start, class, at(submit), at(start), at(start+2), 8*nodes, nodes, hosts)
		}
		add(quiet, 12, 12, 3, "b[1-3]") // out of order, so that sorting changes the rows
		add(busy, 0, 0, 1, "a1")
		add(busy, 2-wait, 2, 1, "a1")
	}
	return log
}

func TestHostsShowPools(t *testing.T) {
	const pools = "a[1]=1,b[1-3]=3"
	partitions := hostsLog("h100|", "v100|", 2)
	withHosts := func(hosts string) string { return strings.Replace(partitions, "b[1-3]", hosts, 1) }

	for _, c := range []struct {
		name, log string
		options   Options
		pools     string
		hasNotice bool
		borrowed  metrics.BorrowedNodes
	}{
		{name: "partitions", log: partitions, pools: pools},
		{name: "constraints", log: hostsLog("gpu|fast", "gpu|", 2), pools: pools},
		{name: "no quotas", log: partitions, options: Options{Quotas: "none"}, pools: pools},
		{name: "no waiting", log: hostsLog("h100|", "v100|", 0)},
		{name: "stated quotas", log: partitions, options: Options{Quotas: "h100=8,v100=24"}, borrowed: metrics.OtherNodes},
		{name: "no hosts", log: strings.Replace(hostsLog("x|", "y|", 2), "NodeList", "Comment", 1), borrowed: metrics.UnknownNodes},
		{name: "other nodes", log: partitions, options: Options{ReplacesNodes: true}, hasNotice: true, borrowed: metrics.OtherNodes},
		{name: "too many hosts", log: withHosts("b[2-4]"), hasNotice: true, borrowed: metrics.OtherNodes},
		{name: "a malformed range", log: withHosts("b[1-"), hasNotice: true, borrowed: metrics.UnknownNodes},
		{name: "a huge range", log: withHosts("b[1-999999999]"), hasNotice: true, borrowed: metrics.UnknownNodes},
		{name: "a cut name", log: withHosts("b+"), hasNotice: true, borrowed: metrics.UnknownNodes},
	} {
		s := settle(t.Context(), t, c.log, c.options)
		if s.Shown.Pools != c.pools || s.Shown.OwnNodes != "" || (s.Shown.UnusedHosts != "") != c.hasNotice {
			t.Errorf("%s: facts = %+v, want the pools %q and a notice: %t", c.name, s.Facts, c.pools, c.hasNotice)
		}

		resolved, err := s.Scenario()
		if err != nil {
			t.Fatal(err)
		}
		if got := len(resolved.Config.Flavors); (got == 2) != (c.pools != "") {
			t.Errorf("%s: %d flavors, want one for each of the pools %q", c.name, got, c.pools)
		}
		if got := record.BorrowedNodesOf(resolved); got != c.borrowed {
			t.Errorf("%s: borrowed nodes = %q, want %q", c.name, got, c.borrowed)
		}
	}
}

func TestStatedRulesKeepTheirIndexesAndWinOverPools(t *testing.T) {
	const rules = `workload.rules=[{when: {partition: "y"}, set: {gpuModels: [gpu, "a[1]", "b[1-3]"]}}]`
	s := settle(t.Context(), t, hostsLog("x|", "y|", 2), Options{}, rules)
	if first := s.Base.Workload.Rules[0]; s.Shown.Pools == "" || first.When.Partition != "y" {
		t.Fatalf("pools = %q and first rule = %+v, want pools and the stated rule", s.Shown.Pools, first)
	}

	resolved, err := s.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]int{"x": 1, "y": 3}
	for i := range resolved.Config.NumJobs() {
		j := resolved.Config.Job(i)
		if got := j.PodSets[0].Models; len(got) != want[j.Partition] {
			t.Fatalf("a job of %s has the models %v, want %d", j.Partition, got, want[j.Partition])
		}
	}
}
