package cli

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

const kubernetesPolicies = threePolicies + ",volcano,yunikorn,coscheduling,native-gang"

// logsAroundUnfitJob draws eight days of jobs for six nodes of 4 GPUs. The second log also has a job whose pods no node holds.
func logsAroundUnfitJob(t *testing.T, seed uint64) (without, with string) {
	const header, jobs, period = "id,submit_seconds,duration_seconds,pods,gpus_per_pod\n", 120, 8 * 24 * 3600
	random := rand.New(rand.NewPCG(seed, 0))
	rows := ""
	for i := range jobs {
		submit := i*period/jobs + random.IntN(3000)
		rows += fmt.Sprintf("j%d,%d,%d,%d,%d\n", i, submit, 3600+random.IntN(7*3600), 1+random.IntN(3), 2<<random.IntN(2))
	}
	unfit := fmt.Sprintf("unfit,%d,600,%d,8\n", 4000+random.IntN(period/4), 1+random.IntN(2))

	without, with = filepath.Join(t.TempDir(), "log.csv"), filepath.Join(t.TempDir(), "log.csv")
	write(t, without, header+rows)
	write(t, with, header+rows+unfit)
	return without, with
}

// decisions has the standings of a comparison, and the sizes of a purchase.
type decisions struct {
	Finding struct {
		Standings []struct {
			Of, Standing string
			Packed       bool
		}
	}
	Policies []struct {
		Policy string
		Answer []string
	}
}

func decisionsOf(t *testing.T, line string) (c decisions) {
	t.Helper()
	var out, errs strings.Builder
	code := execute(t.Context(), strings.Fields(line), strings.NewReader(""), &out, &errs)
	if err := json.Unmarshal([]byte(out.String()), &c); code != 0 || err != nil {
		t.Fatalf("gangplan %s: exit code %d, %v: %s", line, code, err, &errs)
	}
	return c
}

// Replays, ties and the jobs of a warm start are drawn by the position of a job, so the test turns that noise off.
func TestAJobThatFitsNoNodeDecidesNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const flags = " --nodes 6x4 --policy " + kubernetesPolicies + " --set replays=1 --set ties=first --set workload.start=empty -o json"
	for seed := range uint64(2) {
		without, with := logsAroundUnfitJob(t, seed)
		for _, command := range []string{"run", "size --target p95<=1h"} {
			want := decisionsOf(t, command+" "+without+flags)
			got := decisionsOf(t, command+" "+with+flags)
			if len(want.Finding.Standings)+len(want.Policies) == 0 || !reflect.DeepEqual(got, want) {
				t.Errorf("seed %d, %s: with the job %+v, and without it %+v", seed, command, got, want)
			}
		}
	}
}
