package cli

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// Team a has 8 GPUs, and each day submits jobs that fill them for some hours.
func TestAdviceToBorrowSaysThatABusyTeamMayFillTheGPUs(t *testing.T) {
	t.Chdir(t.TempDir())
	for hours, want := range map[int]bool{22: true, 12: false} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours,team,user\n"
		for day := range 28 {
			for job := range hours / 2 {
				log += fmt.Sprintf("%d,2,8,%d,a,a%d\n", 24*day, 2*job, job)
			}
			log += fmt.Sprintf("%d,1,8,0,b,bo\n", 24*day)
		}
		if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		for _, command := range []string{"run --policy backfill", "advise --policy backfill", "run --policy kueue"} {
			brief, headline := briefOf(t, command+" log.csv --nodes 8x8 --quotas a=8,b=56")
			if !strings.Contains(headline, "borrow") || strings.Contains(headline, "may fill the further GPUs") != want {
				t.Errorf("%s with %d busy hours a day: want advice to borrow, and the sentence on a busy team = %t:\n%s", command, hours, want, brief)
			}
		}
	}
}
