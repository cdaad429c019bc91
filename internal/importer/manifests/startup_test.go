package manifests

import (
	"math"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

func TestFirstPercentileOfAStartUp(t *testing.T) {
	const second = int64(time.Second)
	for start, want := range map[sim.StartUp]time.Duration{
		{}:                                      0,
		{Median: 60 * second, P99: 60 * second}: time.Minute,
		{Median: 100 * second, P99: 300 * second}:     34 * time.Second, // the median squared over the p99
		{InitMin: 30 * second, InitMax: 280 * second}: 33 * time.Second,
	} {
		if got := firstPercentile(start); got != want {
			t.Errorf("%+v: got %v, want %v", start, got, want)
		}
	}
}

func TestATimeoutAgainstTheStartUp(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const slow = "{preset: logged, start: {median: 6m, p99: 10m}}"
	for _, c := range []struct {
		timing, before, after string
		median                time.Duration // of the start-up in the runs
		isOutage, isError     bool
		isRepair              bool
	}{
		{timing: "logged", before: "30m", after: "5m", median: 3 * time.Second},
		{timing: "logged", before: "30m", after: "30s", median: 3 * time.Second, isOutage: true},
		{timing: "logged", before: "10s", after: "20s"},
		{timing: "logged", before: "20s", after: "10s", isOutage: true},
		{timing: "{preset: logged, start: {median: 1s, p99: 2s}}", before: "30m", after: "30s", median: time.Second},
		{timing: slow, before: "30m", after: "5m", median: 6 * time.Minute},
		{timing: slow, before: "30m", after: "3m", median: 6 * time.Minute, isOutage: true},
		{timing: slow, before: "3m", after: "200s", isError: true},
		{timing: slow, before: "3m", after: "30m", median: 6 * time.Minute, isRepair: true},
	} {
		s := siteWith(t, oneJob)
		timing, err := file.Set("--set", "timing", c.timing)
		if err == nil {
			s.Base, err = s.Base.With(timing)
		}
		if err != nil {
			t.Fatal(err)
		}

		change, err := compareTexts(t, s, edited(kueue, "5m", c.before), edited(kueue, "5m", c.after))
		if (err != nil) != c.isError {
			t.Errorf("%+v: error = %v", c, err)
		}
		if err != nil {
			continue
		}
		if got := time.Duration(change.After.Config.Timing.Start.Median); got != c.median {
			t.Errorf("%+v: median = %v", c, got)
		}
		sharesTimeout := timeoutOf(change.Before) == timeoutOf(change.After)
		if (change.Review.Repaired != nil) != c.isRepair || sharesTimeout != c.isRepair {
			t.Errorf("%+v: repaired = %v, both sides have one timeout = %t", c, change.Review.Repaired, sharesTimeout)
		}
		if r := change.Review; r.SkipsReplay != c.isOutage || (r.Outages != nil) != c.isOutage {
			t.Errorf("%+v: outages = %v, skips the replay = %t", c, r.Outages, r.SkipsReplay)
		}
	}
}

func TestManifestsWithoutAConfigurationHaveTheDefaultTimeout(t *testing.T) {
	queues, _, _ := strings.Cut(kueue, "---\napiVersion: v1\nkind: ConfigMap")
	configured := func(version, fields string) string {
		return queues + "---\n{apiVersion: config.kueue.x-k8s.io/" + version + ", kind: Configuration, " + fields + "}\n"
	}
	const byDefault, none = 30 * time.Minute, time.Duration(math.MaxInt64)
	withTimeout := configured("v1beta2", "waitForPodsReady: {timeout: 5m}")

	for name, c := range map[string]struct {
		before, after         string
		wantBefore, wantAfter time.Duration
	}{
		"a cut":                   {queues, edited(queues, "16", "8"), byDefault, byDefault},
		"another setting":         {queues, configured("v1beta2", "manageJobsWithoutQueueName: true"), byDefault, byDefault},
		"a setting under v1beta1": {queues, configured("v1beta1", "manageJobsWithoutQueueName: true"), none, none},
		"an added timeout":        {queues, withTimeout, none, 5 * time.Minute},
		"a removed timeout":       {withTimeout, queues, 5 * time.Minute, none},
		"no Kueue":                {volcano, edited(volcano, "weight: 2", "weight: 3"), none, none},
	} {
		change := changeOf(t, c.before, c.after)
		if before, after := timeoutOf(change.Before), timeoutOf(change.After); before != c.wantBefore || after != c.wantAfter {
			t.Errorf("%s: timeouts = %v and %v, want %v and %v", name, before, after, c.wantBefore, c.wantAfter)
		}
	}
}
