package site

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// A gang of two pods is nearly never ready after 1m, and nearly always after 20m.
func TestNoRunOfTheInferenceHasAHopelessTimeout(t *testing.T) {
	log := "submit_hours,recorded_wait_hours,duration_hours,gpus\n"
	for i := range 120 {
		log += fmt.Sprintf("%d,0.1,1,16\n", 2*i)
	}

	for timeout, wantsTimeout := range map[string]bool{"1m": false, "20m": true} {
		o := Options{Dir: ".", Policy: "gang", Changes: &quickstart.Changes{}}
		o.Infers = true
		o.Changes.SetTrace([]string{writeTemporary(t, "log.csv", log)}, o.Dir)
		o.Changes.SetNodes("4x8", o.Dir)
		o.Changes.Set("--set", "timing.start", "{median: 4m, p99: 12m}")
		o.Changes.Set("--set", "waitForPodsReady.timeout", timeout)

		hadTimeout := make(chan bool, 100)
		ctx := study.Sharing(t.Context(), func(run study.Finished) {
			if run.Label == "gang" {
				hadTimeout <- run.Result.Config.PodsReady.Enabled
			}
		})
		settled, err := Settle(ctx, o)
		if err != nil {
			t.Fatal(err)
		}
		close(hadTimeout)

		if len(hadTimeout) == 0 {
			t.Fatalf("%s: the inference made no run under Kueue", timeout)
		}
		for got := range hadTimeout {
			if got != wantsTimeout {
				t.Errorf("%s: a run has a timeout = %v, want %v", timeout, got, wantsTimeout)
			}
		}
		if settled.Base.WaitForPodsReady == nil {
			t.Errorf("%s: the site has lost its timeout", timeout)
		}
	}
}

func TestOnlyAHopelessTimeoutLimitsTheRequeues(t *testing.T) {
	log := "submit_hours,duration_hours,gpus\n"
	for i := range 120 {
		log += fmt.Sprintf("%d,1,16\n", 2*i)
	}

	for _, c := range []struct {
		policy, readiness string
		limit             int32
		stopsAnswer       bool
	}{
		{"gang", "{timeout: 1m}", 0, true},
		{"gang", "{timeout: 20m}", -1, false},
		{"gang", "{timeout: 1m, requeuingStrategy: {backoffLimitCount: 3}}", 3, false},
		{"backfill", "{timeout: 1m}", 0, false}, // its steps have Kueue too
	} {
		o := Options{Dir: ".", Policy: c.policy, Changes: &quickstart.Changes{}}
		o.Changes.SetTrace([]string{writeTemporary(t, "log.csv", log)}, o.Dir)
		o.Changes.SetNodes("4x8", o.Dir)
		o.Changes.Set("--set", "timing.start", "{median: 4m, p99: 12m}")
		o.Changes.Set("--set", "waitForPodsReady", c.readiness)
		settled, err := Settle(t.Context(), o)
		if err != nil {
			t.Fatal(err)
		}
		if err := settled.LimitRequeues(func(s *scenario.Scenario) error { return s.Select([]string{c.policy}) }); err != nil {
			t.Fatal(err)
		}
		s, err := settled.Scenario()
		if err != nil {
			t.Fatal(err)
		}

		limit, stops := int32(s.Config.PodsReady.BackoffLimit), record.Doubts(s).Has(notice.HopelessTimeout)
		if isSaid := stops || s.Parsed().Facts.Has(notice.FactOneAttempt); isSaid != (c.limit == 0) {
			t.Errorf("%s with %s: a fact names the limit = %t", c.policy, c.readiness, isSaid)
		}
		expectOnlyAStatedLimitIsWritten(t, settled.Base, c.limit > 0)
		if limit != c.limit || stops != c.stopsAnswer {
			t.Errorf("%s with %s: limit = %d and stops = %t, want %d and %t", c.policy, c.readiness, limit, stops, c.limit, c.stopsAnswer)
		}
	}
}

func expectOnlyAStatedLimitIsWritten(t *testing.T, f *file.File, isStated bool) {
	t.Helper()
	text, err := f.Relocated(nil, ".", ".")
	if err != nil {
		t.Fatal(err)
	}
	written, err := file.Parse("written", text)
	if err != nil {
		t.Fatal(err)
	}
	hasLimit := false
	written.EachField(func(path, _ string) { hasLimit = hasLimit || path == file.RequeueLimitPath })
	if hasLimit != isStated || written.Facts.Has(notice.FactHopelessTimeout, notice.FactOneAttempt) {
		t.Errorf("want a limit = %t, and no fact on it, in\n%s", isStated, text)
	}
}

func TestAWhatIfOfAHopelessTimeoutDoesNotBlameTheLog(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for i := range 120 {
		log += fmt.Sprintf("%d,1,16,0\n", 2*i)
	}
	today, err := file.Parse("today", fmt.Appendf(nil, `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}}, policies: [gang],
  workload: {trace: %q}, timing: {start: {median: 4m, p99: 12m}}, waitForPodsReady: {timeout: 1m}}`, writeTemporary(t, "log.csv", log)))
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Dir: ".", Scenario: today, Changes: &quickstart.Changes{}}
	o.Changes.Set("--set", "waitForPodsReady.timeout", "30m")
	settled, err := Settle(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	asItIs := func(*scenario.Scenario) error { return nil }
	if err := settled.LimitRequeues(asItIs); err != nil {
		t.Fatal(err)
	}

	w, err := record.WhatIfOf(t.Context(), settled.Evaluator, asItIs)
	if err != nil {
		t.Fatal(err)
	}
	if w.Check() != nil || !w.Notes().Has(notice.OneAttempt) {
		t.Errorf("the check is %+v, and the notes are %v", w.Check(), w.Notes())
	}
}
