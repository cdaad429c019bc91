package explain

import (
	"time"

	"github.com/gangplan/gangplan/sim"
)

// meter follows a value that is constant between instants. It integrates a period only once the value
// changes, because the last period may be cut short at the run's own end.
type meter struct {
	value, most float64
	since       int64
	sum         float64 // value x ns before since
	nonzero     int64   // ns before since
}

func (m *meter) set(at int64, value float64) {
	if value == m.value {
		return
	}
	m.sum, m.nonzero = m.until(at)
	m.value, m.since = value, at
	m.most = max(m.most, value)
}

// until returns the integral up to a time, in value x ns, and the ns for which the value was not zero.
func (m *meter) until(to int64) (sum float64, nonzero int64) {
	if m.value == 0 || to <= m.since {
		return m.sum, m.nonzero
	}
	return m.sum + float64(m.value*float64(to-m.since)), m.nonzero + (to - m.since)
}

// usage returns how long the value, a number of GPUs, was not zero, and its GPU-hours.
func (m *meter) usage(to int64) (ns int64, gpuHours float64) {
	sum, ns := m.until(to)
	return ns, sum / float64(time.Hour)
}

// stallMeter follows one cause of stalls.
type stallMeter struct{ share, gpus meter }

func (m *stallMeter) set(at, share, milli int64) {
	fraction := float64(share) / (1 << 32)
	m.share.set(at, fraction)
	m.gpus.set(at, fraction*gpus(milli))
}

func (m *stallMeter) until(to int64) *Stall {
	ns, _ := m.share.until(to)
	if ns < 1 {
		return nil
	}
	_, hours := m.gpus.usage(to)
	return &Stall{Duration: int64(ns), GPUHours: hours}
}

// meters are the values that may change within a stretch.
type meters struct {
	held, unavailable     meter
	booked                meter // 1 while the GPUs of the cluster are in use or booked
	placement, contention stallMeter
}

func (m *meters) setStall(at int64, s sim.Stall) {
	m.placement.set(at, s.Locality, s.GPUs)
	m.contention.set(at, s.Contention, s.GPUs)
}

// readMeters fills in the totals of a stretch.
func (s *Stretch) readMeters() {
	m := &s.meters
	s.Held, s.Unavailable = m.held.most, m.unavailable.most
	s.HeldFor, s.HeldGPUHours = m.held.usage(s.To)
	s.UnavailableFor, s.UnavailableGPUHours = m.unavailable.usage(s.To)
	_, s.BookedFor = m.booked.until(s.To)
	s.PlacementStall, s.ContentionStall = m.placement.until(s.To), m.contention.until(s.To)
}
