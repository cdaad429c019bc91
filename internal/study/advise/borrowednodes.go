package advise

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
)

// BorrowedNodes returns the doubt about the nodes that some changes of a scenario let its queues borrow, or "".
func BorrowedNodes(changes []string, s *scenario.Scenario) metrics.BorrowedNodes {
	if !slices.Contains(changes, "borrowing") {
		return ""
	}
	return record.BorrowedNodesOf(s)
}
