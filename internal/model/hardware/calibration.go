package hardware

import (
	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/workloads"
)

// A Calibration tells how much of each logged run time was work, and how much was spent on a slower network path
// than the job's best. A log has only the sum. One run of the logged cluster gives the split: in it every logged job
// takes its logged time, and the engine records the work that its placement allows meanwhile.
//
// The zero value has no records. Only IdealWork is safe for concurrent use.
type Calibration struct {
	// DiffersFromRun says that the run which has recorded it cannot stand for the one that applies it to the same cluster.
	DiffersFromRun bool

	byJob   map[uint64]Progress
	byShape map[shape]mean
}

// A Calibrator returns the calibration for a seed, which it simulates at the first call.
type Calibrator interface {
	Calibration(seed uint64) (*Calibration, error)
}

// Progress is the work, in 2^-32 ns of ideal time, that a job did in some ns.
type Progress struct {
	Work  uint128.Uint128
	Nanos int64
}

// Jobs of one shape are slowed alike by the same placement.
type shape struct {
	model string
	pods  int
	gpus  int64
}

// mean sums speeds, each in 2^-32 of the ideal one.
type mean struct{ sum, count uint64 }

func shapeOf(j *workloads.Job) shape {
	s := shape{model: j.Model.Name, gpus: j.TotalGPUs()}
	for i := range j.PodSets {
		s.pods += int(j.PodSets[i].Count)
	}
	return s
}

// IsLogged reports whether a calibration applies to a job.
func IsLogged(j *workloads.Job) bool { return j.Model != nil && j.Labels[labels.Logged] != "" }

// Record keeps the progress of a logged job under its stable id.
func (c *Calibration) Record(id uint64, j *workloads.Job, p Progress) {
	if p.Nanos == 0 {
		return
	}
	if c.byJob == nil {
		c.byJob, c.byShape = map[uint64]Progress{}, map[shape]mean{}
	}
	c.byJob[id] = p
	speed, _ := p.Work.CeilDiv(uint64(p.Nanos))
	m := c.byShape[shapeOf(j)]
	c.byShape[shapeOf(j)] = mean{m.sum + uint64(speed), m.count + 1}
}

// IdealWork returns the work, in 2^-32 ns, of a logged job with a duration in ns. A job without a record, such as a
// copy for more demand, gets the mean speed of its shape, or else the ideal one.
func (c *Calibration) IdealWork(id uint64, j *workloads.Job, duration int64) uint128.Uint128 {
	if p, ran := c.byJob[id]; ran {
		return p.Work.Scale(uint64(duration), uint64(p.Nanos), true)
	}
	speed := uint64(1 << 32)
	if m := c.byShape[shapeOf(j)]; m.count > 0 {
		speed = m.sum / m.count
	}
	return uint128.Product(uint64(duration), speed)
}
