package cli

import (
	"testing"
)

func TestAStudySettlesItsSite(t *testing.T) {
	inFolderWithSample(t)
	const head = `apiVersion: gangplan/v1
kind: Study
name: own
matrix: {nodes: [12, 16]}
scenario:
  cluster: {synthetic: {racks: 3, hosts: 4, gpus: 8}}
  workload: {trace: log.csv}
  queues: [{name: llm, quota: {gpu: 48}}, {name: speech, quota: {gpu: 16}}, {name: vision, quota: {gpu: 32}}]
`
	type settled struct{ isOpen, guessesModels, growsQuotas bool }
	for question, want := range map[string]settled{
		"":                                {guessesModels: true, growsQuotas: true},
		"targets: [wait.p95_seconds<=8h]": {growsQuotas: true},
		"whatIfs: [more racks]\ntoday: {cluster: {synthetic: {hosts: 4, gpus: 8}}, workload: {trace: log.csv}}": {isOpen: true},
	} {
		write(t, "study.yaml", head+question)
		var f sweepFlags
		f.start.file = "study.yaml"
		cmd := newSweepPlan()
		cmd.SetContext(t.Context())
		s, err := f.readStudy(cmd)
		if err != nil {
			t.Fatal(err)
		}
		if got := (settled{s.Base.IsOpen(), s.Base.Workload.GuessesModels(), s.Base.Scale.Quotas != ""}); got != want {
			t.Errorf("with %q: got %+v, want %+v", question, got, want)
		}
	}
}
