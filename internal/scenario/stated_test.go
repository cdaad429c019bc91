package scenario

import (
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestQuotasFarAboveTheGPUs(t *testing.T) {
	queues := func(gpus, more string) string {
		return "queues: [{name: a, quota: {gpu: " + gpus + "}" + more + "}, {name: b, quota: {gpu: " + gpus + "}" + more + "}]"
	}
	const cohort = ", cohorts: [{name: ab, quota: {gpu: 64}}]"
	for name, c := range map[string]struct {
		fields string
		want   hardware.QuotaSurplus
	}{
		"they add up":             {queues("32", ""), hardware.QuotaSurplus{}},
		"a little more":           {queues("36", ""), hardware.QuotaSurplus{}},
		"half as much again":      {queues("48", ""), hardware.QuotaSurplus{GPUs: 64, QuotaGPUs: 96}},
		"a cohort repeats them":   {queues("32", ", cohort: ab") + cohort, hardware.QuotaSurplus{GPUs: 64, QuotaGPUs: 128, CohortGPUs: 64}},
		"no queue may borrow it":  {queues("32", ", cohort: ab, borrowingLimit: {gpu: 0}") + cohort, hardware.QuotaSurplus{}},
		"no queue states a quota": {"queues: [{name: a}]", hardware.QuotaSurplus{}},
	} {
		s := onExport(t, "workload: {trace: log.csv}, "+c.fields)
		if got := file.Or(s.QuotaSurplus(), hardware.QuotaSurplus{}); got != c.want {
			t.Errorf("%s: surplus = %+v, want %+v", name, got, c.want)
		}
	}
}
