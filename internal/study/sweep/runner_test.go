package sweep_test

import (
	"context"
	"flag"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/internal/study/sweep/runner"
)

func TestMain(m *testing.M) {
	flag.Parse()
	_ = flag.Set("rapid.checks", "8") // each writes and reads some hundred files
	sweep.RunStudy = runStudy
	m.Run()
}

func runStudy(ctx context.Context, study *matrix.Study, dir string, targets []string, asked ...sweep.Question) (*sweep.Sweep, error) {
	p, err := runner.NewPlan(ctx, study, "v1.0.0", 1)
	if err != nil {
		return nil, err
	}
	if err := p.SetTargets(ctx, targets); err != nil {
		return nil, err
	}
	for _, q := range asked {
		p.Ask(q)
	}
	if _, err := p.Run(ctx, runner.Options{Dir: dir}); err != nil {
		return nil, err
	}
	return p.Finish(ctx, dir, 1)
}
