package size

import (
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestALogThatUntilCutsOffSupportsNoSize(t *testing.T) {
	const site = "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 1, gpus: 8}}\nworkload: {trace: log.csv}\n"
	log := fstest.MapFS{"log.csv": {Data: []byte("submit_days,duration_hours,gpus\n0,1,1\n2,1,1\n4,1,1\n6,1,1\n")}}
	for fields, isRefused := range map[string]bool{"until: 1d": true, "until: 5d": false, "until: 1d\nwindow: {to: 1d}": false, "": false} {
		f, err := file.Parse("s.yaml", []byte(site+fields))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.ResolveFS(f, log, ".")
		if err != nil {
			t.Fatal(err)
		}
		if refusal := cutByUntil(s); (refusal != nil) != isRefused {
			t.Errorf("%q: refusal = %+v, want one: %t", fields, refusal, isRefused)
		}
	}
}
