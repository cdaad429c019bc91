package traces

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/topology"
)

const pbsLog = `03/02/2026 00:00:00;Q;1;queue=gpu
03/02/2026 00:20:00;E;2;user=bo qtime=1772409660 start=1772409660 Resource_List.ngpus=5 Resource_List.nodect=2 end=1772410800
03/02/2026 01:05:00;E;1;user=ann qtime=1772409600 start=1772409900 Resource_List.select=2:ncpus=4:ngpus=8:mem=2GB Resource_List.place=scatter:exclhost end=1772413500
`

func TestTheSameJobsInEveryExport(t *testing.T) {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	w.Write([]byte(pbsLog))
	w.Close()
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(pbsLog)

	for name, log := range map[string]string{
		"PBS": pbsLog, "twice": pbsLog + pbsLog, "gzip": packed.String(), "UTF-16": wide,
		"CRLF": strings.ReplaceAll(pbsLog, "\n", "\r\n"), "CR": strings.ReplaceAll(pbsLog, "\n", "\r"),
		"quoted": strings.NewReplacer("user=bo", `"user=""bo""`, "end=1772410800", `end=1772410800"`).Replace(pbsLog),
		"table":  "id,user,submit_s,start_s,end_s,gpus,nodes,cpus_per_pod\n1,ann,0,300,3900,16,2,4\n2,bo,60,60,1200,5,2,4",
		"sacct": "JobID|User|Submit|Start|End|AllocTRES\n1|ann|1772409600|1772409900|1772413500|gres/gpu=16,node=2\n" +
			"2|bo|1772409660|1772409660|1772410800|gres/gpu=5,node=2",
		"XDMoD": `{"fields": ["Job", "User", "Submit Time (Timestamp)", "Start Time (Timestamp)", "End Time (Timestamp)", "Nodes", "GPUs"],
			"data": [["1", "ann", "1772409600", "1772409900", "1772413500", "2", "16"], [2, "bo", 1772409660, 1772409660, 1772410800, 2, 5]]}`,
	} {
		if got := describe(mustRead(t, log, "").Jobs); got != "1 0+3600 2x8 wait=300 ann\n2 60+1140 1x3 1x2 wait=0 bo" {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

func TestPBSGivesRequestsAndPlacement(t *testing.T) {
	j := mustRead(t, pbsLog, "").Jobs[0]
	request := j.PodSets[0].Request
	if request[topology.CPU] != 4000 || request[topology.Memory] != 2<<30 || !j.OnePodPerNode || !j.Slurm.Exclusive {
		t.Errorf("%+v", j)
	}
}

const pbsEnd = "03/02/2026 00:20:00;E;9;qtime=1772409660 start=1772409660 end=1772410800 "

func TestPBSChunks(t *testing.T) {
	for resources, want := range map[string]string{ // pods x CPUs/GiB
		"select=1:ngpus=2:ncpus=8+2:ngpus=4 ncpus=10 mem=6gb": "1x8/2 2x1/2",
		"select=0:ngpus=1+1:ngpus=2:ncpus=4":                  "1x4/0",
	} {
		log := pbsEnd + strings.ReplaceAll(" "+resources, " ", " Resource_List.")
		var sets []string
		for _, s := range mustRead(t, log, "").Jobs[0].PodSets {
			sets = append(sets, fmt.Sprintf("%dx%d/%d", s.Count, s.Request[topology.CPU]/topology.Milli, s.Request[topology.Memory]/topology.GiB))
		}
		if got := strings.Join(sets, " "); got != want {
			t.Errorf("%s: got %s, want %s", resources, got, want)
		}
	}
}

// pbsRun returns a record of job 1, which was queued at second 0 of the log.
func pbsRun(kind string, start, end int, more string) string {
	const origin = 1772409600
	return fmt.Sprintf("03/02/2026 00:00:00;%s;1;qtime=%d start=%d end=%d Resource_List.ngpus=1 %s\n", kind, origin, origin+start, origin+end, more)
}

func TestPBSCountsTheTimeInWhichAJobRan(t *testing.T) {
	const suspended, used = "03/02/2026 00:00:00;z;1;\n", "resources_used.walltime=00:10:00"
	rerun, last := pbsRun("R", 5, 105, ""), pbsRun("E", 200, 220, "")
	for name, c := range map[string]struct {
		files   []string
		seconds int64
	}{
		"a rerun":                  {[]string{rerun + last}, 120},
		"in files of any order":    {[]string{last, rerun, rerun}, 120},
		"it is still queued":       {[]string{rerun}, 100},
		"deleted before its rerun": {[]string{rerun + pbsRun("E", 5, 900, "")}, 100},
		"suspended":                {[]string{pbsRun("E", 5, 3605, used), suspended}, 600},
		"suspended before a rerun": {[]string{suspended + pbsRun("R", 5, 3605, used) + pbsRun("E", 4000, 4020, used)}, 620},
		"no record of suspension":  {[]string{pbsRun("E", 5, 3605, used)}, 3600},
	} {
		tr := mustReadFiles(t, c.files...)
		j := tr.Jobs[0]
		if len(tr.Jobs) != 1 || j.Duration != c.seconds*second || j.RecordedWait.Or(0) != 5*second {
			t.Errorf("%s: got %s, want %d s after a wait of 5", name, describe(tr.Jobs), c.seconds)
		}
	}
}

func TestPlaceExclTakesAHostThatIsOneVnode(t *testing.T) {
	for fields, want := range map[string]bool{
		"place=scatter:excl":   true,
		"place=scatter:shared": false,
		"place=excl exec_host=g0/0+g1/0 exec_vnode=(g0.lab:ngpus=1)+(g1.lab:ngpus=1)": true,
		"place=excl exec_host=g0/0 exec_vnode=(g0[1]:ngpus=1)":                        false,
		"place=excl exec_host=g0/0 exec_vnode=(g0:ncpus=1+g0_1:ngpus=1)":              false,
		"place=exclhost exec_host=g0/0 exec_vnode=(g0[1]:ngpus=1)":                    true,
	} {
		if got := mustRead(t, pbsRun("E", 0, 60, "Resource_List."+fields), "").Jobs[0].Slurm.Exclusive; got != want {
			t.Errorf("%s: exclusive is %t, want %t", fields, got, want)
		}
	}
}

func TestPBSKeepsToTheLimits(t *testing.T) {
	wantError(t, pbsLog+pbsEnd+strings.Repeat("x", 1<<20), "pbs", "t:4:1: the line is longer than 1048576 bytes: expected one row a line")
	wantError(t, pbsEnd+"Resource_List.select=2000000:ngpus=1", "pbs", `t:1:1: select: "2000000" is too large: expected at most 1000000 pods`)

	// Only the two records that end a run are rows.
	for limit, needed := range map[*limits.Limit]int64{limits.Jobs: 2, limits.InputBytes: int64(len(pbsLog))} {
		t.Run(fmt.Sprint(needed), func(t *testing.T) {
			defer limit.Set(limit.Max())
			limit.Set(needed)
			mustReadFiles(t, pbsLog)

			limit.Set(needed - 1)
			if _, err := readFiles(Options{}, pbsLog); err == nil || !strings.Contains(err.Error(), limit.Exceeded().Error()) {
				t.Errorf("got %v, want %v", err, limit.Exceeded())
			}
		})
	}
}

func FuzzPBS(f *testing.F) {
	f.Add([]byte(pbsLog))
	f.Add([]byte(`d;E;1[2];account='a" b' qtime=1 etime=2 start=3 end=4 exec_host=a/0+b/0 Resource_List.nodes=a:ppn=2+1:gpus=1`))
	f.Fuzz(func(t *testing.T, data []byte) {
		if tr := checkInput(t, data, "pbs"); tr != nil {
			checkRowsAddUp(t, tr, len(tr.Jobs))
		}
	})
}

func TestAFailedLaunchDoesNotEndTheWait(t *testing.T) {
	const log = `03/02/2026 00:01:10;R;1;qtime=1772409600 start=1772409660 Resource_List.ngpus=1 end=1772409670 Exit_status=%s
03/02/2026 01:05:00;E;1;qtime=1772409600 start=1772409900 Resource_List.ngpus=1 end=1772413500 Exit_status=0
`
	for status, want := range map[string]int64{"-3": 300, "-16": 300, "-11": 60, "-3 resources_used.walltime=00:00:10": 60} {
		if got := mustRead(t, fmt.Sprintf(log, status), "").Jobs[0].RecordedWait.Or(0) / second; got != want {
			t.Errorf("%s: waited %d s, want %d", status, got, want)
		}
	}
}
