package scenario

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
)

// logOnDump resolves three jobs, which have some cells in further columns, on an imported cluster with some queues.
func logOnDump(t *testing.T, queues []string, columns, cells string) *Scenario {
	t.Helper()
	log := "id,submit_seconds,duration_seconds,gpus," + columns + "\n"
	for i, cell := range strings.Split(cells, " ") {
		log += fmt.Sprintf("j%d,%d,60,1,%s\n", i, i, cell)
	}
	f, err := file.Parse("test", fmt.Appendf(nil, `{apiVersion: gangplan/v1, kind: Scenario,
  cluster: {imported: true, synthetic: {hosts: 8, gpus: 8}}, queues: [%s],
  localQueues: [{name: lab/main, clusterQueue: eval}, {name: prod/main, clusterQueue: train}],
  workload: {trace: {file: log.csv}}}`, strings.Join(queues, ", ")))
	if err != nil {
		t.Fatal(err)
	}
	s, err := ResolveFS(f, fstest.MapFS{"log.csv": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func queuesOfJobs(s *Scenario) string {
	var queues []string
	for i := range s.Config.NumJobs() {
		queues = append(queues, s.Config.Job(i).Queue)
	}
	return strings.Join(queues, " ")
}

func TestALogFindsTheQueuesOfADumpInAnyOrder(t *testing.T) {
	queues := []string{"{name: eval, quota: {gpu: 16}}", "{name: train, quota: {gpu: 48}}"}
	for name, c := range map[string]struct {
		columns, cells, want string
		weight               notice.Weight
	}{
		"teams":             {"team", "eval Train eval", "lab/main prod/main lab/main", notice.Background},
		"namespaces":        {"namespace", "lab prod lab", "lab/main prod/main lab/main", notice.Background},
		"exact names":       {"queue", "eval train eval", "eval train eval", notice.Background},
		"a job that stayed": {"namespace,queue", "lab,main prod,main lab,", "lab/main prod/main " + workload.OutsideKueue, notice.Background},
		"one unknown team":  {"team", "eval eval other", "lab/main lab/main train", notice.MayReverse},
		"two unknown teams": {"team", "eval x y", "lab/main train train", notice.StopsAnswer},
		"no names":          {"note", "a b c", "train train train", notice.StopsAnswer},
	} {
		for range 2 {
			slices.Reverse(queues)
			s := logOnDump(t, queues, c.columns, c.cells)

			weight := notice.Background
			for _, n := range s.Warnings.Only(notice.UnroutedJobs) {
				weight = n.Weight
			}
			if got := queuesOfJobs(s); got != c.want || weight != c.weight {
				t.Errorf("%s: queues = %q with a note of weight %v, want %q and %v", name, got, weight, c.want, c.weight)
			}
		}
	}
}

// A table that names no queue may just lack the column. An import knows that its jobs named none, and what their pods had.
func TestTheHistoryOfAnImportIsNoOtherLog(t *testing.T) {
	const job = `{"id":"j","submit_seconds":0,"duration_seconds":60,"gpus":1,"namespace":"lab","priority":%d}` + "\n"
	log := &fstest.MapFile{Data: fmt.Appendf(nil, job+job, 2, 0)}
	log.Data = bytes.Replace(log.Data, []byte(`"j"`), []byte(`"first"`), 1)

	for name, want := range map[string]struct {
		queue       string
		podPriority int32
	}{
		file.HistoryFile: {workload.OutsideKueue, 2},
		"log.jsonl":      {"lab/main", 0},
	} {
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {imported: true, synthetic: {hosts: 1, gpus: 8}},
  queues: [{name: eval}], localQueues: [{name: lab/main, clusterQueue: eval}],
  priorityClasses: {high: {value: 2, kind: WorkloadPriorityClass}}, workload: {trace: `+name+"}}"))
		if err != nil {
			t.Fatal(err)
		}
		s, err := ResolveFS(f, fstest.MapFS{name: log}, ".")
		if err != nil {
			t.Fatal(err)
		}
		if j := s.Config.Job(0); j.Queue != want.queue || j.PriorityOfPods() != want.podPriority {
			t.Errorf("%s: queue = %q and priority of the pods = %d, want %+v", name, j.Queue, j.PriorityOfPods(), want)
		}
	}
}
