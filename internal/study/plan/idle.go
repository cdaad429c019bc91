package plan

import (
	"context"
	"strconv"

	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/size"
)

// replayIdleHours gives today's cluster and the decided one the replays that a sweep of the log has. The search makes one replay of
// each size, and the held GPU-hours of one can be far from their mean.
func (s *steps) replayIdleHours(ctx context.Context, p *Plan) error {
	replays := study.ForCells.Replays(s.today.Config.NumJobs())
	today := p.AsIs.At(p.Nodes.Today)
	if today == nil || !s.LogAlone || s.today.Replays > 0 || replays == 1 {
		return nil
	}

	withReplays := []string{"replays", strconv.Itoa(replays)}
	replayed, err := s.asIs.answer.Try(ctx, s.asIs.result.Today.Choice(), withReplays...)
	if err != nil {
		return err
	}
	today.takeIdleHours(replayed.Point)
	if p.After == nil {
		return nil
	}

	if p.Kind != Keep {
		replayed, err = s.decided(p).answer.Try(ctx, p.Choice, withReplays...)
		if err != nil {
			return err
		}
	}
	p.After.takeIdleHours(replayed.Point)
	return nil
}

func (p *Point) takeIdleHours(from *size.Point) {
	held, free, replays := from.IdleHours()
	p.Held = &held
	p.Free = &free
	p.IdleReplays = replays
}
