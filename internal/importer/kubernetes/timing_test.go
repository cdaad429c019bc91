package kubernetes

import (
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestThePresetAddsNoInitialisationToAHistory(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/dumps/evicted-work-once.txtar")
	check(t, err)
	im, err := importFolder(folder(t, map[string]string{"cluster.yaml": string(archive.Files[0].Data)}))
	check(t, err)
	if im.File.Timing.Preset != file.LoggedTiming {
		t.Errorf("three Workloads give the timing %+v", im.File.Timing)
	}
	for want, start := range map[time.Duration]*file.StartUp{0: nil, time.Minute: {InitMax: new(file.Duration(time.Minute))}} {
		im.File.Timing = file.Timing{Preset: "kubernetes", Start: start}
		s, err := scenario.ResolveWith(im.File, im.open)
		check(t, err)
		if got := time.Duration(s.Config.Timing.Start.InitMax); got != want {
			t.Errorf("the initialisation takes up to %v, want %v", got, want)
		}
	}
}
