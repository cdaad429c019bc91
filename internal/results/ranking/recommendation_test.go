package ranking

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestOnlyPackingAloneSuggestsThatAClusterPacksAlready(t *testing.T) {
	for changes, want := range map[string]bool{"packing": true, "packing borrowing": false, "borrowing": false} {
		clause := whyInVain(&metrics.Declined{Changes: strings.Fields(changes)})
		if strings.Contains(clause, "pack pods") != want {
			t.Errorf("%s: clause = %q", changes, clause)
		}
	}
}
