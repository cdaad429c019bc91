package scenario

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// A pod is ready after 1m with a chance of 0.2 %, and after 4m with one of a half.
func TestATimeoutIsHopelessOnlyIfItsRequeuesAreVeryMany(t *testing.T) {
	const (
		manyGangs = "{id: gang, count: 200, submitEvery: 2h, gpus: 16, duration: 1h}"
		manyPods  = "{id: pod, count: 200, submitEvery: 2h, gpus: 1, duration: 1h}"
		wideGang  = "{id: wide, pods: 32, gpusPerPod: 1, duration: 1h}"
	)
	for _, c := range []struct {
		name, timeout, jobs string
		want                bool
	}{
		{"many gangs", "1m", manyGangs, true},
		{"a batch that takes weeks", "1m", "{id: gang, count: 200, gpus: 16, duration: 4h}", true},
		{"one gang among many pods", "4m", manyPods + ", " + wideGang, false},
		{"a short log", "1m", "{id: gang, count: 200, submitEvery: 1m, gpus: 16, duration: 1m}", false},
		{"a timeout that many gangs meet", "4m", manyGangs, false},
		{"a stated limit", "1m, requeuingStrategy: {backoffLimitCount: 3}", manyGangs, false},
	} {
		s := mustResolve(t, "timing: {start: {median: 4m, p99: 12m}}\nwaitForPodsReady: {timeout: "+c.timeout+"}\nworkload: {jobs: ["+c.jobs+"]}")
		if got := HasHopelessTimeout(s.Config); got != c.want {
			t.Errorf("%s: hopeless = %v, want %v", c.name, got, c.want)
		}
	}
}

func TestTheLoggedClusterHasNoHopelessTimeout(t *testing.T) {
	log := "submit_hours,duration_hours,gpus\n"
	for i := range 200 {
		log += fmt.Sprintf("%d,1,16\n", 2*i)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	for timeout, want := range map[string]bool{"1m": false, "10m": true} {
		f, err := file.Parse("s.yaml", []byte(withHeader("timing: {start: {median: 4m, p99: 12m}}\nwaitForPodsReady: {timeout: "+timeout+"}\n"+
			"fabric: h100-ndr\nworkload: {trace: log.csv, models: llm, logged: {}}")))
		if err != nil {
			t.Fatal(err)
		}
		s, err := Resolve(f, dir)
		if err != nil {
			t.Fatal(err)
		}

		hasTimeout := !want
		_, err = LoggedClusterOf(s.Config).Calibrate(1, func(c *sim.Config, _ PolicyChoice) (*hardware.Calibration, error) {
			hasTimeout = c.PodsReady.Enabled
			return &hardware.Calibration{}, nil
		})
		if err != nil || hasTimeout != want {
			t.Errorf("%s: the logged run has a timeout = %v with the error %v, want %v", timeout, hasTimeout, err, want)
		}
	}
}
