package sweep

import (
	"context"

	"github.com/gangplan/gangplan/internal/scenario/matrix"
)

// RunStudy runs all cells of a study into a folder, and returns the result. Many tests of the answer need real runs, but they
// cannot import package runner, because it imports this package. So runner_test.go, which may import both, sets this variable.
var RunStudy func(ctx context.Context, study *matrix.Study, dir string, targets []string, asked ...Question) (*Sweep, error)
