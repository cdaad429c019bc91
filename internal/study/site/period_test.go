package site

import (
	"reflect"
	"testing"
)

func TestTheWholeLogSettlesTheSiteOfAPeriod(t *testing.T) {
	options := Options{Purpose: Purpose{Use: ForPlan}}
	whole := settle(t.Context(), t, limitedLog, options)
	part := settle(t.Context(), t, limitedLog, options, "workload.period.from=12d", "workload.period.to=13d")
	if whole.Base.Queues == nil || !reflect.DeepEqual(part.Base.Queues, whole.Base.Queues) {
		t.Errorf("queues = %+v, want the inferred %+v", part.Base.Queues, whole.Base.Queues)
	}
	if !part.Base.Workload.Period.IsStated() || !part.Purchase.Base.Workload.Period.IsStated() || part.WhatIf != nil {
		t.Errorf("period = %+v and what-if = %+v, want a period that is no what-if", part.Purchase.Base.Workload.Period, part.WhatIf)
	}
}
