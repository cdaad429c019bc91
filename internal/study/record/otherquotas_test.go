package record

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestAStatedQuotaWinsAndKeepsTheOthersOfTheLog(t *testing.T) {
	queues := []file.Queue{
		{Name: "x/h100", GPUModel: "h100", Quota: &file.Quota{GPU: new(file.Milli(32000))}},
		{Name: "y/h100", GPUModel: "h100", Unlimited: true},
	}
	for name, c := range map[string]struct{ shown, want notice.Inferred }{
		"another value": {notice.Inferred{Quotas: "x/h100=24,y/h100=16"}, notice.Inferred{Quotas: "x/h100=32,y/h100=16", WaitedAt: "y/h100=16"}},
		"no other pair": {notice.Inferred{Quotas: "x/h100=32"}, notice.Inferred{}},
		"only the replaced one has evidence": {
			notice.Inferred{Quotas: "x/h100=24,y/h100=16", WaitedAt: "x/h100=24"}, notice.Inferred{},
		},
	} {
		if got := CompleteQuotas(queues, c.shown); got != c.want {
			t.Errorf("%s: quotas = %+v, want %+v", name, got, c.want)
		}
	}
}
