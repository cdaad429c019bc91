package slurm

import (
	"slices"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/model/coverage"
)

const eventsHeader = "Cluster|NodeName|TimeStart|TimeEnd|State|Reason\n"

func march(day int) time.Time { return time.Date(2026, time.March, day, 0, 0, 0, 0, time.UTC) }

// dumpUntilMarch10 returns an earlier dump as the dump d sees it.
func dumpUntilMarch10(t *testing.T, d Dump, node string) *earlierDump {
	t.Helper()
	dir := t.TempDir()
	err := staging.WriteListed(dir, []staging.File{
		{Name: nodesFile, Data: []byte("NodeName=" + node + " CPUTot=8\n")},
		{Name: configFile, Data: []byte("ClusterName = falcon\n")},
		{Name: "events.txt", Data: []byte(eventsHeader +
			"falcon|a|2026-03-02T00:00:00|2026-03-03T00:00:00|DOWN|\n" +
			"falcon|a|2026-03-09T00:00:00|Unknown|DOWN|\n")},
		{Name: logFile, Data: []byte(coverage.Coverage{From: march(1), To: march(10)}.Lines() + "JobID|State|Submit\n" +
			"1|COMPLETED|2026-03-02T00:00:00\n2|RUNNING|2026-03-09T00:00:00\n3_[1-4]|PENDING|2026-03-09T00:00:00\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	earlier, err := d.readEarlier(dir)
	if err != nil {
		t.Fatal(err)
	}
	return earlier
}

func TestALogTakesOverTheJobsThatItLacks(t *testing.T) {
	const first, second = "1|COMPLETED|2026-03-02T00:00:00|", "2|COMPLETED|2026-03-09T00:00:00|1"
	for _, c := range []struct {
		name, node string
		dump       Dump
		rows       string
		from       time.Time // of the result; zero if it is refused
	}{
		{"the periods touch", "a", Dump{Since: march(8)}, second, march(1)},
		{"a gap lies between them", "a", Dump{Since: march(11)}, second, time.Time{}},
		{"the new names are numbers", "a", Dump{Since: march(8), Anonymize: true}, second, time.Time{}},
		{"the earlier names are numbers", "node-000001", Dump{Since: march(8)}, second, time.Time{}},
		{"no job is lost", "node-000001", Dump{Since: march(2), Anonymize: true}, first + "\n" + second, march(2)},
	} {
		log := newLog()
		if err := log.add([]byte("JobID|State|Submit|SegmentSize\n"+c.rows+"\n"), nil); err != nil {
			t.Fatal(err)
		}
		log.covers = coverage.Coverage{From: c.dump.Since, To: march(20)}
		err := dumpUntilMarch10(t, c.dump, c.node).completeLog(log)
		switch {
		case (err != nil) != c.from.IsZero():
			t.Errorf("%s: the error is %v", c.name, err)
		case err == nil && (!slices.Equal(log.rows, []string{first, second}) || !log.covers.From.Equal(c.from)):
			t.Errorf("%s: the log has %q from %v", c.name, log.rows, log.covers.From)
		}
	}
}

func TestEventsThatHadEndedStay(t *testing.T) {
	const old = "falcon|a|2026-03-02T00:00:00|2026-03-03T00:00:00|DOWN|\n"
	const ended = "falcon|a|2026-03-09T00:00:00|2026-03-12T00:00:00|DOWN|\n"
	earlier := dumpUntilMarch10(t, Dump{Since: march(8)}, "a")
	for _, rows := range []string{ended, old + ended} {
		if got := earlier.completeTable("events.txt", []byte(eventsHeader+rows)); string(got) != eventsHeader+old+ended {
			t.Errorf("the events are\n%s", got)
		}
	}
}

func TestADumpOfAnotherClusterIsRefused(t *testing.T) {
	earlier := dumpUntilMarch10(t, Dump{Since: march(8)}, "a")
	for config, want := range map[string]bool{"ClusterName = eagle\n": true, "ClusterName = falcon\n": false, "": false} {
		if err := earlier.checkCluster([]byte(config)); (err != nil) != want {
			t.Errorf("%q: the error is %v", config, err)
		}
	}
}
