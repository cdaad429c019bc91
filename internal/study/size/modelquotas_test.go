package size

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestAPlainQueueWithoutAQuotaNeedNotBorrow(t *testing.T) {
	for cohort, want := range map[string]bool{"shared": true, "": false} {
		queues := []file.Queue{{Name: "x", Unlimited: true}, {Name: "x/h100", PartOf: "x", GPUModel: "h100", Quota: &file.Quota{}, Cohort: cohort}}
		if got := borrowsFreely(queues); got != want {
			t.Errorf("cohort %q: borrows freely = %v, want %v", cohort, got, want)
		}
	}
}
