package htmlreport

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/study/plan"
)

func TestIdleHoursOfAPlanLeaveOutThoseWithoutDemand(t *testing.T) {
	p := &plan.Plan{AsIs: &plan.Sizing{Curve: []plan.Point{{Unused: new(900.0), Held: new(10.0), Free: new(40.0)}}}}
	if row := idleTable(p).Rows[0]; !slices.Equal(row, []string{"idle while jobs wait", "50"}) {
		t.Error(row)
	}
}
