package record

import (
	"testing"
)

func TestTheMatchQuotesTheMeanOfTheReplaysOfASearch(t *testing.T) {
	reference := Reference{waits: Waits{mean: new(3600.0), p95: new(18000.0)}}
	run := Waits{mean: new(3600.0), p95: new(17000.0)}
	if got := reference.Grade(run).P95; got == nil || got.ReplaySeconds != 17000 {
		t.Errorf("with one replay: %+v, want its wait", got)
	}

	run.meanP95 = new(16000.0)
	if got := reference.Grade(run).P95; got == nil || got.ReplaySeconds != 16000 {
		t.Errorf("with several replays: %+v, want their mean", got)
	}
}
