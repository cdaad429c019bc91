package progress

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestMeterShowsOnlyLongWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		m := start(newBar(&out, "", time.Now), "loading")
		time.Sleep(900 * time.Millisecond)
		if m.Stop(); out.Len() > 0 {
			t.Errorf("short work shows %q", &out)
		}
		m = start(newBar(&out, "", time.Now), "loading")
		time.Sleep(1100 * time.Millisecond)
		m.Set(0.5, "half")
		time.Sleep(time.Second)
		m.Stop()
		m.Stop()
		got := out.String()
		if !strings.HasPrefix(got, "\rloading, 1s") || !strings.HasSuffix(got, " \r") ||
			!strings.Contains(got, blocks(barWidth/2)+" half, 2s") {
			t.Errorf("long work shows %q", got)
		}
	})
}
