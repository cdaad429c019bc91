package scenario

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// resolveWithLog resolves a scenario on two racks of two nodes, which may name the file log.
func resolveWithLog(fields, log string) (*Scenario, error) {
	text := "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\n" + fields
	if !strings.Contains(fields, "workload:") {
		text += "\nworkload: {jobs: [{id: j, gpus: 8, duration: 1h}]}"
	}
	f, err := file.Parse("s.yaml", []byte(text))
	if err != nil {
		return nil, err
	}
	return ResolveFS(f, fstest.MapFS{"log": {Data: []byte(log)}}, ".")
}

func TestOutageLogsInEveryNotation(t *testing.T) {
	const h = int64(3600e9)
	want := []sim.Outage{{Slot: 2, From: h, To: 6 * h}, {Slot: 0, From: 3 * h / 2, To: 3 * h / 2}, {Slot: 3, From: 30 * h, To: 48 * h}}
	for name, log := range map[string]string{
		"seconds":   "node,start_seconds,end_seconds\nhost-2,3600,21600\nhost-2,7200,10800\nhost-0,5400,5400\nhost-3,108000,\n",
		"hours":     "Outages\n\nHost;Start (h);Duration (h)\nhost-03;30;18\nhost-02;1;5\nhost-00;1,5;0\nTotal;;23\n",
		"durations": "node,start,end\nhost-2,1h,6h\nhost-0,90m,1h30m\nhost-3,1d6h,2d\n",
		"unix":      "node,start,end\nhost-2,1740790800,1740808800\nhost-0,1740792600,1740792600\nhost-3,1740895200,null\n",
		"millis":    "node,start,end\nhost-2,1740790800000,1740808800000\nhost-0,1740792600000,1740792600000\nhost-3,1740895200000,\n",
		"clocks":    "Node,Start,Duration\nhost-2,2025-03-01 01:00,05:00:00\nhost-0,2025-03-01 01:30,0\nhost-3,2025-03-02 06:00,0-18:00:00\n",
		"layout":    "Node,Start,Downtime (hh:mm)\nhost-2,202503010100,5:00\nhost-0,202503010130,0:00\nhost-3,202503020600,18:00\n",
		"halves": "Node,Start Date,Start Time,End Date,End Time,State\nhost-2,01.03.2025,01:00,01.03.2025,06:00,Power supply failed\n" +
			"host-0,01.03.2025,01:30,01.03.2025,01:30,power\nhost-3,02.03.2025,06:00,,,GPU fault\n",
		"sacctmgr": `Cluster|NodeName|TimeStart|TimeEnd|State|Reason|User
site||2025-02-11T11:31:53|Unknown||Cluster Registered TRES|
site|host-2|2025-03-01T01:00:00|2025-03-01T02:00:00|DOWN|"xid 79 | ticket 4|root(0)
site|host-2|2025-03-01T02:00:00|2025-03-01T06:00:00|DOWN*|Not responding|slurm(64030)
site|host-1|2025-03-01T02:00:00|2025-03-01T09:00:00|POWERED_DOWN|Powered down|slurm(64030)
site|host-1|2025-03-01T10:00:00|2025-03-01T12:00:00|DEG|ECC errors|root(0)
site|host-0|2025-03-01T01:30:00|2025-03-01T01:30:00|DOWN|reboot|root(0)
site|host-3|2025-03-02T06:00:00|Unknown|DOWN+DRAIN|repair|root(0)
`,
	} {
		s, err := resolveWithLog("failures: {trace: log}", log)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if got := s.Config.Failures.Log; !reflect.DeepEqual(got.Outages, want) || got.Period != 48*h || got.Begin != 0 {
			t.Errorf("%s: %+v, want %v in two days", name, got, want)
		}
	}
}

func TestDatedLogBeginsAtItsDate(t *testing.T) {
	s, err := resolveWithLog("failures: {trace: log, start: 2025-03-01T12:00:00}", "node,start,end\nhost-1,2025-03-01 11:00,2025-03-01 14:00\n")
	if err != nil {
		t.Fatal(err)
	}
	if got := file.Duration(-s.Config.Failures.Log.Begin); got.String() != "12h" {
		t.Errorf("the log begins %s before the run, want 12h", got)
	}
}

func TestAnOutageLogCoversItsOwnPeriod(t *testing.T) {
	const header, old, late = "node,start,end\n", "host-0,2024-06-01,2025-03-01 12:00\n", "host-0,2025-03-30 10:00,2025-07-01\n"
	var daily strings.Builder
	for day := 1; day <= 30; day++ {
		fmt.Fprintf(&daily, "host-1,2025-03-%02[1]d 09:00,2025-03-%02[1]d 20:00\n", day)
	}
	for _, c := range []struct {
		fields, log, period string
		outages             int
	}{
		{"", header + daily.String(), "30d", 30},
		{"", header + old + daily.String(), "30d", 31},
		{"", header + daily.String() + late, "30d", 31},
		{"", header + "host-0,2024-06-01,2024-06-02\n" + daily.String(), "303d", 31}, // no export from March has that row
		{"period: 400d", header + old + daily.String(), "400d", 31},
		{"start: 2025-03-11, period: 10d", header + old + daily.String(), "10d", 10},
		{"start: 2025-03-11, period: 30d", header + daily.String(), "30d", 30},
		{"", "# gangplan covers: 2025-03-21T00:00:00Z to 2025-04-30T00:00:00Z\n" + header + daily.String(), "40d", 10},
	} {
		s, err := resolveWithLog("failures: {trace: log, repeat: true, "+c.fields+"}", c.log)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Config.Failures.Log; file.Duration(got.Period).String() != c.period || len(got.Outages) != c.outages {
			t.Errorf("%s %.70q: %d outages in %s, want %d in %s", c.fields, c.log, len(got.Outages), file.Duration(got.Period), c.outages, c.period)
		}
	}
}

func TestBadFailuresAndEvents(t *testing.T) {
	const log = "node,start,end\nhost-1,1h,2h\nhost-2,3h,4h\n"
	for _, c := range []struct{ fields, log, want string }{
		{"failures: {meanUptime: 1m, meanRepair: 0}\nuntil: 9000d", "", "check the unit of meanUptime"},
		{"events: [{at: 0, do: maintenance, nodes: 'host*', for: 1m, every: 2m}]\nuntil: 30000d", "", "expected at most 20,000,000; check the unit of every"},
		{"failures: {trace: log, period: 1m, repeat: true}\nuntil: 9000d", "node,start,end\nhost-1,1s,2s\nhost-2,3s,4s\n", "expected at most 20,000,000; check the unit of period"},
		{"failures: {}", "", "expected meanUptime and meanRepair, or trace"},
		{"failures: {meanUptime: 240d}", "", "failures.meanRepair: missing"},
		{"failures: {meanUptime: 30, meanRepair: 1}", "", "a number without a unit is seconds"},
		{"failures: {meanUptime: 1d, meanRepair: 0, uptimeDistribution: weibull}", "", "expected Weibull's k"},
		{"failures: {meanUptime: 1d, meanRepair: 0, resample: 1d}", "", "expected trace beside it"},
		{"failures: {levels: {rak: {meanUptime: 1d, meanRepair: 0}}}", "", "did you mean rack"},
		{"failures: {trace: log, meanUptime: 1d}", log, "either trace or meanUptime"},
		{"failures: {trace: gone}", log, `failures.trace: "gone" cannot be read`},
		{"failures: {trace: log, traceNodes: 1}", log, "the log names 2 nodes"},
		{"failures: {trace: log, resample: 2d}", log, "to the 1d that the log covers"},
		{"failures: {trace: log, start: 2025-01-01}", log, "the log has no dates"},
		{"failures: {trace: log, start: 2026-01-01}", "node,start,end\nx,2025-01-01,2025-01-02\n", "outside the run"},
		{"failures: {trace: log}", "node,when\nx,1\n", "expected the columns node, start and end"},
		{"failures: {trace: log}", "node,start,end\nx,1,2\nx,5,4\n", "log:3"},
		{"failures: {trace: log}", "node,start,end\nx,1,2025-01-01\n", "not both"},
		{"failures: {trace: log}", "node,start,end\nx,soon,2\n", `"soon": expected a number`},
		{"failures: {trace: log}", "node,start,end\nx,45718.17,45730.4\n", "seconds or a spreadsheet's dates"},
		{"failures: {trace: log}", "node,start,downtime\nx,2025-01-01,48\n", "the unit of 48 is ambiguous"},
		{"failures: {trace: log}", "node,start,downtime\nx,2025-01-01,12:30\n", "as in downtime_hours"},
		{"failures: {trace: log}", "node,start,end\nx,01:00:00,02:00:00\n", "is a time of day"},
		{"events: [{at: 03/04/2027, do: add, node: host-0}]", "", "such as 2027-03-01"},
		{"spares: {count: 1, per: host}", "", "expected a level above the host"},
		{"events: [{at: 2027-03-01, do: add, node: host-0}]", "", "time 0 has no date: set startDate"},
		{"startDate: 2027-04-01\nevents: [{at: 2027-03-01, do: add, node: host-0}]", "", "from time 0 on, which is 2027-04-01"},
		{"startDate: 2027-03-01T08:00:00Z", "", "without a zone"},
		{"startDate: 2027-02-30", "", "startDate: \"2027-02-30\": expected a date"},
		{"spares: 2000000", "", "--max-nodes"},
		{"workload: {jobs: [{id: j, gpus: 8, duration: 1h, checkpoint: {interval: optimal, cost: 1m}}]}", "", "expected failures in the scenario"},
		{"events: [{at: 1h, do: maintenance, domain: rack-1}]", "", "for: missing"},
		{"events: [{at: 1h, do: down, domain: rack-2}]", "", "expected the name of a domain"},
		{"events: [{at: 1h, do: down, selector: {pool: a}}]", "", "no node is selected"},
		{"events: [{at: 1h, do: down, node: host-0, for: 2h, every: 1h}]", "", "at least the 2h of for and drain"},
		{"events: [{at: 1h, do: up, node: host-0, for: 2h}]", "", "up does not take it"},
		{"events: [{at: 1h, do: reserve, node: host-0}]", "", "expected one of tenant, queue"},
		{"events: [{at: 1h, do: setQuota, queue: q, quota: {gpu: 1}}]", "", `there is no ClusterQueue "q"`},
		{"events: [{at: 1h, do: setQuota, queue: default, quota: {pods: 1}}]", "", "no such quota for pods"},
	} {
		if _, err := resolveWithLog(c.fields, c.log); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s\n  got %v\n  want %s", c.fields, err, c.want)
		}
	}
}

func TestWhatFailuresAndEventsSay(t *testing.T) {
	const log = "node,start,end\nhost-1,1h,2h\n"
	for fields, want := range map[string]string{
		"failures: {meanUptime: 240d, meanRepair: 2d}":                               "real nodes often fail together",
		"failures: {trace: log, resample: 1d}":                                       "a seed is one draw",
		"scale: {cluster: 2}\nevents: [{at: 1d, do: add, domain: rack-1}]":           "not to the copies",
		"failures: {trace: log}":                                                     "guessed: log covers 4 nodes",
		"failures: {trace: log}\nuntil: 2d":                                          "not modelled: the outages of a part of the run: no node fails after 1d",
		"events: [{at: 1h, do: down, node: host-0}, {at: 1h, do: up, node: host-0}]": "1 event is skipped",
	} {
		s, err := resolveWithLog(fields, log)
		if err != nil {
			t.Fatal(err)
		}
		if said := strings.Join(slices.Concat(s.Warnings, s.Assumptions).Strings(), "\n"); !strings.Contains(said, want) {
			t.Errorf("%s says\n%s\nwant %s", fields, said, want)
		}
	}
}

func TestEventsSelectNodes(t *testing.T) {
	for target, want := range map[string][]int32{
		"node: host-002":                          {2},
		"domain: zone-0/rack-1":                   {2, 3},
		`nodes: "host-[1-2]"`:                     {1, 2},
		"nodes: host-*, domain: rack-0":           {0, 1},
		"selector: {rack: rack-1, gpuModel: gpu}": {2, 3},
	} {
		s, err := resolveWithLog("events: [{at: 1h, do: cordon, for: 1h, "+target+"}]", "")
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Config.Calendar[0].Nodes; !slices.Equal(got, want) {
			t.Errorf("%s selects %v, want %v", target, got, want)
		}
	}
}

func TestEventsAtDates(t *testing.T) {
	const log = "id,submit,duration_s,gpus\na,2027-03-13 12:00:00,60,8\n"
	const events = "\nevents: [{at: 2027-03-15 06:30, do: cordon, node: host-0}]"
	for fields, want := range map[string]string{
		"startDate: 13.03.2027":                                          "2d6h30m",
		"startDate: 14 Mar 2027":                                         "1d6h30m",
		"startDate: 2027-03-01":                                          "14d6h30m",
		"workload: {trace: {file: log}}":                                 "1d18h30m",
		"workload: {trace: {file: log, timezone: America/New_York}}":     "1d17h30m", // the clocks change
		"workload: {trace: {file: log}}\nstartDate: 2027-03-15T06:00:00": "30m",
	} {
		s, err := resolveWithLog(fields+events, log)
		if err != nil {
			t.Fatal(err)
		}
		if got := file.Duration(s.Config.Actions[0].Time).String(); got != want {
			t.Errorf("with %s the event is at %s, want %s", fields, got, want)
		}
	}
}

func TestAnEventTakesAnyClearDate(t *testing.T) {
	for _, at := range []string{"13.03.2027", "13 Mar 2027", "13/03/2027"} {
		s, err := resolveWithLog("startDate: 2027-03-01\nevents: [{at: "+at+", do: cordon, node: host-0}]", "")
		if err != nil || file.Duration(s.Config.Actions[0].Time).String() != "12d" {
			t.Errorf("%s: not on day 12, or %v", at, err)
		}
	}
}

func TestSparesJoinTheirDomain(t *testing.T) {
	for spares, want := range map[string]string{
		"1":                     "spare-0 in zone-0/spares for 4",
		"{count: 1, per: rack}": "zone-0-rack-0-spare-0 in zone-0/rack-0 for 2, zone-0-rack-1-spare-0 in zone-0/rack-1 for 2",
	} {
		s, err := resolveWithLog("spares: "+spares, "")
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, pool := range s.Config.Spares {
			n := s.Config.Cluster.Nodes[pool.Spares[0]]
			got = append(got, fmt.Sprintf("%s in %s for %d", n.Name, strings.Join(n.Path, "/"), len(pool.Nodes)))
		}
		if strings.Join(got, ", ") != want || s.Nodes() != 4 || s.Config.Queues[0].Nominal[0] != 32_000 {
			t.Errorf("spares: %s gives %v, %d nodes and the quota %v", spares, got, s.Nodes(), s.Config.Queues[0].Nominal)
		}
	}
}
