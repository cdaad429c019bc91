package record

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func TestTheSchedulerOfADumpIsNoGuess(t *testing.T) {
	const head = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8}}
workload: {jobs: [{id: a, gpus: 8, duration: 1h}]}
`
	for fields, isGuess := range map[string]bool{
		"policies: [volcano, gang]":                                true,
		"policies: [volcano, gang]\nseen: {policy: volcano}":       false,
		"policies: [gang, volcano]\nseen: {policy: volcano}":       true,
		"policies: [slurm, gang]\nslurm: {seen: {clusterName: c}}": false,
	} {
		f, err := file.Parse("scenario", []byte(head+fields))
		if err != nil {
			t.Fatal(err)
		}
		s, _, err := (&study.Evaluator{Base: f}).Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}
		err = SelectToday(s, "")
		if err != nil || s.Warnings.Has(notice.UsualPolicy) != isGuess {
			t.Errorf("%s: %v, with the warnings %v", fields, err, s.Warnings)
		}
	}
}
