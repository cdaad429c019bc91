package runner

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

func TestASizeFindsTheCellOfTheNinthRelease(t *testing.T) {
	for cluster, released := range map[string][]string{
		"synthetic: {hosts: 2, gpus: 8}":                  {sweep.HostsField, "3"},
		"nodes: [{name: a, gpus: 4}, {name: b, gpus: 8}]": {sweep.FactorField, "1.5"},
	} {
		base, err := file.Parse("test", []byte("{apiVersion: gangplan/v1, kind: Scenario, cluster: {"+cluster+"}, workload: {jobs: [{id: j, gpus: 1, duration: 1h}]}}"))
		if err != nil {
			t.Fatal(err)
		}
		stored, err := record.With(base, released...)
		if err != nil {
			t.Fatal(err)
		}
		s, err := matrix.StudyOf(base, ".", []string{"nodes=3"})
		if err != nil {
			t.Fatal(err)
		}

		v := &variant{set: s.Axes[len(s.Axes)-1].Points[0].Set}
		if err := v.describe(&study.Evaluator{Base: base}); err != nil {
			t.Fatal(err)
		}
		cell, spelled := &storedCell{fingerprint: fingerprintOf(stored)}, spellingsOf(&study.Evaluator{Base: base}, v)
		hasOtherKinds := released[0] == sweep.FactorField
		if slices.Contains(spelled.same, cell.fingerprint) == hasOtherKinds || cell.lacksResize(spelled) != hasOtherKinds {
			t.Errorf("%s: want the cell with %v found, and taken for another cluster: %t", cluster, released, hasOtherKinds)
		}
	}
}

func TestTheKeyOfACellHasTheCodesOfItsNotesAndNotTheirWords(t *testing.T) {
	p := planOf(t, "matrix: {policy: [gang]}")
	idWith := func(code notice.Code, words string) string {
		m := &p.tasks[0].variant.manifest
		m.Assumptions, m.Findings = []string{words}, notice.Findings{{Code: code, Text: words}}
		p.identify(p.tasks[0])
		return p.tasks[0].id
	}
	first, reworded, other := idWith("a", "some words"), idWith("a", "other words"), idWith("b", "some words")
	if reworded != first || other == first {
		t.Errorf("the ids are %s, with other words %s, and with another code %s", first, reworded, other)
	}
}
