package scenario

import (
	"cmp"
	"reflect"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// The defaults of Kueue's waitForPodsReady.
const (
	defaultBackoffSeconds = 60
	defaultBackoffMax     = 3600 // s
)

// resolveTiming applies the scenario's overrides to the timing preset.
func (r *resolver) resolveTiming() {
	c := r.out.Config
	c.Timing = enum(r, decode.At("timing", "preset"), r.Timing.Preset, []string{"instant", "kubernetes"}, sim.Instant, sim.Kubernetes)
	changed := overlay(reflect.ValueOf(&c.Timing).Elem(), reflect.ValueOf(r.Timing))
	if s := c.Timing.Start; s.InitMin > s.InitMax {
		r.fail(decode.At("timing", "start"), "initMin is %s: expected at most initMax, %s", file.Duration(s.InitMin), file.Duration(s.InitMax))
	}
	if j := r.Timing.Jitter; j != nil && *j < 1000 {
		r.fail(decode.At("timing", "jitter"), "expected 1, for none, or more")
	}
	if o := c.Timing.SecondOffset; o >= 1e9 {
		r.fail(decode.At("timing", "secondOffset"), "%s: expected less than 1s", file.Duration(o))
	}
	creations := []string{"burst", "slow-start", "interleaved"}
	preset := creations[0]
	if c.Timing.Name == sim.Kubernetes.Name {
		preset = creations[1]
	}
	c.Creation = enum(r, decode.At("podCreation"), cmp.Or(r.PodCreation, preset), creations, sim.Burst, sim.SlowStart, sim.Interleaved)
	if changed {
		c.Timing.Name += " (changed)"
	}
}

// overlay sets the fields of dst that are not nil in src and reports whether there are
// any. The fields of both have the same names.
func overlay(dst, src reflect.Value) bool {
	changed := false
	for i := range src.NumField() {
		from := src.Field(i)
		if from.Kind() != reflect.Pointer || from.IsNil() {
			continue
		}
		to := dst.FieldByName(src.Type().Field(i).Name)
		if to.Kind() == reflect.Struct {
			changed = overlay(to, from.Elem()) || changed
			continue
		}
		to.Set(from.Elem().Convert(to.Type()))
		changed = true
	}
	return changed
}

func (r *resolver) resolvePodsReady(kueue kueueversion.Version) {
	if w := r.WaitForPodsReady; w != nil {
		p := &r.out.Config.PodsReady
		p.Enabled = true
		p.Timeout = cmp.Or(int64(w.Timeout), int64(kueue.PodsReadyTimeout))
		if kueue.Has(kueueversion.RecoveryTimeout) {
			p.RecoveryTimeout = p.Timeout
		}
		p.RecoveryTimeout = int64(file.Or(w.RecoveryTimeout, file.Duration(p.RecoveryTimeout)))
		p.BlockAdmission = file.Or(w.BlockAdmission, kueue.Has(kueueversion.BlockAdmission))
		p.FromCreation = enum(r, decode.At("waitForPodsReady", "requeuingStrategy", "timestamp"), w.RequeuingStrategy.Timestamp,
			[]string{"Eviction", "Creation"}, false, true)
		p.BackoffBase = r.seconds("backoffBaseSeconds", file.Or(w.RequeuingStrategy.BackoffBaseSeconds, defaultBackoffSeconds))
		p.BackoffMax = r.seconds("backoffMaxSeconds", file.Or(w.RequeuingStrategy.BackoffMaxSeconds, defaultBackoffMax))
		p.BackoffLimit = file.Or(w.RequeuingStrategy.BackoffLimitCount, -1)
	}
	if n := r.Notice; n != nil {
		r.out.Config.Notice = sim.Notice{
			After:  int64(n.After),
			Action: enum(r, decode.At("notice", "action"), n.Action, []string{"kill", "restart"}, sim.Kill, sim.Restart),
		}
	}
}

// seconds turns a whole number of seconds of the requeuing strategy into ns.
func (r *resolver) seconds(field string, n int64) int64 {
	const most = workloads.MaxTime / 1e9
	if n < 0 || n > most {
		r.fail(decode.At("waitForPodsReady", "requeuingStrategy", field), "%d: expected 0 to %d seconds", n, most)
		return 0
	}
	return n * 1e9
}

// resolveLimits reads replays, until, sample and starvation.
func (r *resolver) resolveLimits() {
	r.out.Replays = r.Replays
	r.out.Config.Until = int64(r.Until)
	if r.out.Config.SampleEvery = int64(r.Sample); r.Sample != 0 && r.Sample < shortestSample {
		r.fail(decode.At("sample"), "%s: expected at least %s", r.Sample, shortestSample)
	} else if r.Sample != 0 {
		r.limitSamplesUntil(r.Until)
	}
	r.out.Config.StarvationAfter = sim.DefaultStarvationAfter
	if r.Starvation != nil {
		r.out.Config.StarvationAfter = int64(r.Starvation.After)
	}
}

const shortestSample = file.Duration(1e9)
