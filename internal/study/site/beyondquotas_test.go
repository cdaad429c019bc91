package site

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// dailyAttempts repeats some rows on 30 days. Each has an id, a queue, a partition, a priority, a state, its hours of
// submission, start and end, and its GPUs.
func dailyAttempts(rows ...string) string {
	log := "job_id,queue,partition,priority,state,submit_hours,start_hours,end_hours,gpus\n"
	for day := range 30 {
		for _, row := range rows {
			cells := strings.Split(row, ",")
			cells[0] = fmt.Sprint(cells[0], day)
			for i := 5; i <= 7; i++ {
				hour, _ := strconv.Atoi(cells[i])
				cells[i] = strconv.Itoa(24*day + hour)
			}
			log += strings.Join(cells, ",") + "\n"
		}
	}
	return log
}

// scavengingIn has a victim of the whole cluster in some queue. The team a has eight GPUs at a time, and b evicts the victim.
func scavengingIn(queue string) string {
	return dailyAttempts("x,a,gpu,2,Completed,0,0,2,8", "y,a,gpu,2,Completed,0,2,4,4", "z,a,gpu,2,Completed,0,2,4,4", "w,a,gpu,2,Completed,0,4,6,8",
		"victim,"+queue+",scavenge,1,Preempted,10,10,12,32", "urgent,b,gpu,2,Completed,12,12,13,16", "victim,"+queue+",scavenge,1,Completed,10,13,17,32")
}

func queuesOnIdleGPUs(s *Site) []file.Queue {
	return lists.Filter(s.Base.Queues, func(q file.Queue) bool { return q.RunsOnIdleGPUs() })
}

func TestATierRunsBeyondTheQuotas(t *testing.T) {
	for _, c := range []struct {
		name, log, policy, quotas string
		want                      string
		limit                     file.Milli
	}{
		{"only its jobs exceed a quota", scavengingIn("a"), "slurm", "a=8,b=16", "partition scavenge", 0},
		{"the same under Kueue", scavengingIn("a"), "gang-topology", "a=8,b=16", "partition scavenge", 0},
		{"it stays within the quota", scavengingIn("a"), "slurm", "a=32,b=16", "", 0},
		{"the other jobs exceed a quota too", scavengingIn("a"), "slurm", "a=8,b=8", "", 0},
		{"its own queue keeps its quota", scavengingIn("low"), "gang-topology", "a=8,b=16,low=32", "queue low", 32000},
		{"a nominal quota of 0", scavengingIn("low"), "gang-topology", "a=8,b=16,low=0", "queue low", 0},
		{"no quotas", scavengingIn("low"), "gang-topology", "none", "", 0},
	} {
		s := settle(t.Context(), t, c.log, Options{Policy: c.policy, Quotas: c.quotas})
		idle := queuesOnIdleGPUs(s)
		if s.Shown.BeyondQuotas != c.want || (len(idle) == 1) != (c.want != "") {
			t.Errorf("%s: tier = %q in %d queues, want %q; rejection = %q", c.name, s.Shown.BeyondQuotas, len(idle), c.want, s.Shown.LacksPreemption)
			continue
		}
		for _, q := range idle {
			if limit := file.Or(file.Or(q.Quota, file.Quota{}).GPU, 0); limit != c.limit {
				t.Errorf("%s: the tier's quota = %d, want %d", c.name, limit, c.limit)
			}
		}
	}
}

func TestWhoSparesATier(t *testing.T) {
	log, tiers := scavengingIn("a"), "workload.trace.priorities=tiers"
	stated := Options{Policy: "slurm", Quotas: "a=8,b=16"}

	for _, c := range []struct {
		name    string
		purpose Purpose
		sets    []string
		want    bool
	}{
		{"--infer=false", Purpose{}, nil, false},
		{"a backtest", Purpose{Use: ForBacktest, Infers: true}, nil, true},
		{"a what-if of a quota that it stays within", Purpose{Infers: true}, []string{"queues[a].quota.gpu=32"}, true},
	} {
		stated.Purpose = c.purpose
		s := settleAsAsked(t.Context(), t, log, stated, append(c.sets, tiers)...)
		if got := len(queuesOnIdleGPUs(s)) > 0; got != c.want {
			t.Errorf("%s: spared = %v, want %v", c.name, got, c.want)
		}
	}
}

func TestTheLimitsThatVictimsHideAreFound(t *testing.T) {
	log := strings.Replace(scavengingIn("a"), "job_id,queue,partition,priority", "job_id,queue,qos,priority", 1)
	s := settle(t.Context(), t, log, Options{Policy: "slurm"})
	if !slices.Contains(strings.Split(s.Shown.Quotas, ","), "a=8") || s.Shown.BeyondQuotas != "QOS scavenge" {
		t.Errorf("quotas = %q beside the tier %q, want a=8 beside QOS scavenge", s.Shown.Quotas, s.Shown.BeyondQuotas)
	}
}

// Without its limit, the team a takes all GPUs. The lower tier then waits as long as that team did, so the mean wait matches.
func TestTheLimitsThatTheWaitsOfVictimsMakeUpForAreFound(t *testing.T) {
	rows := []string{"victim,low,,1,Preempted,10,10,12,32", "urgent,b,,2,Completed,12,12,13,16", "victim,low,,1,Completed,10,13,17,32"}
	for i := range 4 {
		rows = append(rows, fmt.Sprintf("team%d-,a,,2,Completed,0,%d,%d,8", i, 2*i, 2*i+2))
	}
	for i := range 12 {
		rows = append(rows, fmt.Sprintf("small%d-,low,,1,Completed,0,0,2,2", i))
	}

	s := settle(t.Context(), t, dailyAttempts(rows...), Options{Policy: "gang-topology"})
	if !slices.Contains(strings.Split(s.Shown.Quotas, ","), "a=8") || s.Shown.BeyondQuotas != "queue low" {
		t.Errorf("quotas = %q beside the tier %q, want a=8 beside queue low", s.Shown.Quotas, s.Shown.BeyondQuotas)
	}
}

// The site evicts the younger of two victims, which loses one hour. Slurm's default takes the older, which loses nine.
var youngestFirstLog = dailyAttempts("old,a,scavenge,1,Completed,0,0,12,16", "young,a,scavenge,1,Preempted,8,8,9,16",
	"urgent,a,gpu,2,Completed,9,9,10,16", "young,a,scavenge,1,Completed,8,10,14,16")

func TestTheOrderOfVictims(t *testing.T) {
	for _, c := range []struct {
		name, policy string
		sets         []string
		doubts       bool
	}{
		{"no order", "slurm", nil, true},
		{"Kueue", "gang-topology", nil, false},
		{"the youngest first", "slurm", []string{"slurm.preemption.youngestFirst=true"}, false},
		{"the default, stated", "slurm", []string{"slurm.preemption.youngestFirst=false"}, false},
	} {
		s := settle(t.Context(), t, youngestFirstLog, Options{Policy: c.policy, Quotas: "none"}, c.sets...)
		if !s.Base.HasTiers() || (s.Shown.DiscardsMore != "") != c.doubts {
			t.Errorf("%s: tiers = %v and doubt = %q, want true and %v", c.name, s.Base.HasTiers(), s.Shown.DiscardsMore, c.doubts)
		}
	}
}
