package cli

import "testing"

// inSixthRelease is inReleasedFiles for the files that release 6cd84126 wrote.
func inSixthRelease(t *testing.T) {
	t.Helper()
	inReleasedFiles(t)
	t.Chdir("6cd84126")
}

func TestPagesOfTheSixthReleaseKeepAnswersAndWarnings(t *testing.T) {
	inSixthRelease(t)
	expectOnPages(t, map[string][]string{
		"runs/steps":    {"+ packing", "1.5h", "2.5h", "poor match", `id="timeline"`},
		"sweep":         {"+ packing", "2 more nodes", "poor match"},
		"checked":       {"good match", "1.24", "mostly chance"},
		"advice":        {"borrowing", "chance"},
		"size":          {"from 5 to 41", "queue llm"},
		"plans/sizes":   {"allow borrowing", "1.6h to 3.1h", "86,400 usd"},
		"plans/what-if": {"queues[speech].quota.gpu=24", "buy 2 nodes"},
		"plans/stuck":   {"lab/train is stuck now", "kube-system/coredns-7d9-0", "only 1 job"},
	})
}

func TestPlansOfTheSixthReleaseKeepTheirFigures(t *testing.T) {
	inSixthRelease(t)
	expectFiguresOfPlans(t, "plans/sizes", "plans/what-if")
}

func TestRunsOfTheSixthReleaseRepeat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inSixthRelease(t)
	for _, step := range [][2]string{
		{"run -f runs/steps --out new", "300 of 300"},
		{"diff runs/steps/per-pod new/per-pod", "The runs are equal"},
		{"diff runs/steps/gang-topology new/gang-topology", "The runs are equal"},
		{"explain runs/steps/gang 74", "running"},
		{"sweep show sweep", "2 more nodes"},
		{"sweep -f sweep/study.yaml --out newsweep", "cells"},
		{"check corpus", "passed"},
		{"check corpus --by outcome", "passed"},
		{"run -f advice/scenario.yaml", "100 of 100"},
		{"run -f plans/what-if/today/what-if.yaml", "300 of 300"},
		{"cluster inspect imported/scenario.yaml", "nvidia.com/gpu"},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
	expectDigestsOfSweep(t)
}

// The answers for a log alone rest on defaults, so a rerun need not repeat them.
func TestFoldersOfTheSixthReleaseAreRerun(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inSixthRelease(t)
	const log = "../98855af8/jobs.csv --nodes 3x4x8"
	const today = log + " --policy kueue --quotas llm=48,speech=16,vision=32"
	for _, step := range [][2]string{
		{"run " + log + " --out runs/steps", "wait"},
		{"sweep " + log + " --vary nodes=12,14 --replays 2 --out sweep", "cells"},
		{"size -f checked/scenario.yaml --target p95<=48h --out size", "nodes"},
		{"backtest " + today + " --out checked", "wrote"},
		{"plan " + today + " --out plans/what-if", "plan.html"},
		{"advise -f imported/scenario.yaml --trace ../19b04c40/jobs.csv --out advice", "wrote"},
		{"cluster import inputs/volcano --out imported", "wrote"},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
}

func TestReviewOfTheSixthReleaseKeepsItsVerdictAndKeys(t *testing.T) {
	inSixthRelease(t)
	const line = "check --before ../98855af8/inputs/before.yaml --after inputs/stopped.yaml " +
		"--trace ../98855af8/jobs.csv --nodes 3x4x8 -o json"
	expectFailedReview(t, line, `"verdict": "worse"`, `"object": "LocalQueue/speech/speech"`)
}
