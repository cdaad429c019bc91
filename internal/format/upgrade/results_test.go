package upgrade

import (
	"bytes"
	"errors"
	"strconv"
	"strings"
	"testing"
)

// valueAt returns the JSON at a path of keys and positions, such as findings.0.code.
func valueAt(data []byte, path string) string {
	value := parse(data)
	for key := range strings.SplitSeq(path, ".") {
		o, _ := value.(*object)
		list, _ := value.([]any)
		value = o.get(key)
		if i, err := strconv.Atoi(key); err == nil && i < len(list) {
			value = list[i]
		}
	}
	return string(appendValue(nil, value))
}

func TestEachStepOfAResult(t *testing.T) {
	const ledger = `"metrics":{"utilisation":1},"gpu_models":[{"model":"h100","running_milli_gpu":2000,"accounts":[{"milli_gpu":6000}]}]`
	const quotaAxis = `"axes":[{"name":"q","paths":["queues[a].quota.gpu"]}]`
	const quotasGrew = `"assumptions":["x"],"findings":[{"code":"quotas-follow-cluster","text":"x"}]`
	const livelock = `"verdicts":[{"kind":"livelock"}],"metrics":{"jobs.submitted":2,"jobs.finished":`
	for _, c := range []struct {
		name            string
		upgraded        func([]byte) ([]byte, error)
		old, path, want string
	}{
		{"figures keep their order and digits", Summary, `"metrics":{"z":1.50,"a":18446744073709551615}`, "metrics", `{"z":1.50,"a":18446744073709551615}`},

		{"a sentence gets a finding", Manifest, `"notices":[],"assumptions":["timing instant"]`, "findings", `[{"code":"stated","weight":"background","text":"timing instant"}]`},
		{"a notice gets its kind", Manifest, `"assumptions":["not imported: reservations"]`, "findings.0.kind", `"not imported"`},
		{"a notice could change the answer", Manifest, `"assumptions":["guessed: a share"]`, "findings.0.weight", `"may-change"`},
		{"a wrong load stops it", Manifest, `"assumptions":["not modelled: x; the simulated load is therefore wrong"]`, "findings.0.weight", `"stops-answer"`},
		{"a doubt gets its code", Manifest, `"doubts":["poor match with the log: x"]`, "findings.0.code", `"poor-match"`},
		{"an inference gets its fact", Manifest, `"assumptions":["the quotas are the peaks at which jobs waited, as with --quotas a=1"]`, "findings.0.fact", `{"code":"inferred-quotas","value":"a=1"}`},
		{"ignored settings are split", Manifest, `"notices":["p ignores x \"a, b\" (c, d), Slurm's QOS"]`, "findings.0.settings", `[{"name":"x \"a, b\" (c, d)","of_site":false},{"name":"Slurm's QOS","of_site":true}]`},
		{"a user's remark is no notice", Manifest, `"assumptions":["the scenario says: we ignores it"]`, "findings.0.kind", `null`},
		{"a stored finding wins", Manifest, `"doubts":["a: b"],"findings":[{"code":"c","text":"a","remedy":"b"}]`, "findings.0", `{"code":"c","text":"a","remedy":"b","joint":": "}`},
		{"missing notices get a finding", Manifest, `"assumptions":[]`, "findings.0.code", `"not-stored"`},
		{"a brief has runs", Brief, `"runs":[{"manifest":{},"summary":{` + ledger + `}}]`, "runs.0.summary.setup.gpus.measured_on", `"h100"`},

		{"the ledger has the GPUs", Summary, ledger, "setup.gpus.by_model", `{"h100":8}`},
		{"the ledger has the capacity", Summary, ledger, "metrics", `{"utilisation":1,"gpus.capacity":8}`},
		{"a team gets its delay", Summary, `"teams":[{"name":"a"}],"groups":[{"kind":"queue","name":"a","metrics":{"delay.job_seconds":5}}]`, "teams.0.job_delay_seconds", `5`},
		{"evictions have ended", Summary, livelock + `2}`, "verdicts.0.recovered", `true`},
		{"a livelock stays", Summary, livelock + `1}`, "verdicts.0.recovered", `null`},
		{"drawn models are language models", Summary, `"setup":{"step":{},"guessed_models":true}`, "setup.guesses.language_models", `true`},
		{"a sweep's recommendation is that of its headline", Sweep, `"apiVersion":"gangplan/v1alpha1","recommendation":{"policy":"backfill"},` +
			`"recommended_run":{"setup":{"step":{"recommendation":{"policy":"gang"}}}}`, "recommendation.policy", `"gang"`},
		{"a probe says whether topology pays", Summary, `"step":{"probes":[{"enough":"topology"}]}`, "step.probes", `[{"enough":"topology","pays":true}]`},
		{"quotas grow with more nodes", Summary, `"step":{"has_quotas":true,"more_nodes":{}}`, "step.more_nodes.quotas_grow", `true`},
		{"the one cause is listed", Summary, `"w":{"nodes_share":0,"cause_share":0.6,"detail":{"limit":{}}}`, "w.causes", `[{"kind":"limit","share":0.6,"evidence":{"limit":{}}}]`},
		{"no evidence explains nothing", Summary, `"w":{"nodes_share":0,"cause_share":0.6}`, "w.unexplained.share", `0.6`},
		{"outages have their backlog", Answer, `"waiting":{"outages":0.5},"backlog_share":0.25,"other_cause":{"outages":{}}`, "causes.0.share", `0.75`},

		{"the heaviest finding is first", Answer, `"decision":"D.","caveats":["c"],"hazards":["h"],"warnings":["w; the simulated load is therefore wrong"]`, "findings.1.code", `"hazard"`},
		{"an uncoded finding is read", Answer, `"findings":[{"code":"uncoded","text":"poor match with the log: x"}]`, "findings.0.code", `"poor-match"`},
		{"the only replay is the mean", Answer, `"decision":"D.","after":{"share_of_capacity":{},"seconds":7}`, "after.mean_seconds", `7`},
		{"so is that of a check", Answer, `"decision":"D.","other_assumptions":[{"assumption":"a","seconds":7}]`, "other_assumptions.0.mean_seconds", `7`},
		{"a check becomes a test", Answer, `"decision":"D.","other_assumptions":[{"assumption":"5% more demand","seconds":7,"met":false}]`, "opening.holds.tests",
			`[{"code":"more-demand","clause":"with 5% more demand","outcome":"fails","metric":null,"seconds":7,"replays":1}]`},
		{"a cheaper mix stays", Answer, `"decision":"D.","other_assumptions":[{"assumption":"a","met":true,"cheaper":"own 1"}]`, "opening.holds.tests.0.instead", `"own 1"`},
		{"a tested plan has its target", Answer, `"decision":"D.","targets":["p95 <= 1h"],"other_assumptions":[{"assumption":"a"}]`, "opening.holds.target", `"1h"`},
		{"the other start becomes a test", Summary, `"setup":{"step":{"other_start":{"work_delay_seconds":7,"warm":true,"advises_otherwise":true}}}`, "setup.holds.tests",
			`[{"code":"other-start","clause":"if the cluster was busy when the log began","outcome":"fails","metric":"delay.work_seconds","seconds":7,"overloaded":false}]`},
		{"it has both sides of a change", Summary, `"setup":{"step":{"recommendation":{"changes":["packing"]},"other_start":{"work_delay_seconds":7,"changed":{"work_delay_seconds":3}}}}`,
			"setup.holds.tests.0.other_side_seconds", `7`},
		{"it keeps today's job delay", Summary, `"setup":{"step":{"other_start":{"job_delay_seconds":5}}}`, "setup.holds.tests.0.job_delay_seconds", `5`},
		{"it keeps the job delays of a change", Summary,
			`"setup":{"step":{"recommendation":{"changes":["packing"]},"other_start":{"job_delay_seconds":5,"changed":{"job_delay_seconds":2}}}}`,
			"setup.holds.tests.0.other_side_job_delay_seconds", `5`},
		{"exact limits become a test", Summary, `"setup":{"step":{"with_exact_limits":"borrow"}}`, "setup.holds.tests.0.instead", `"borrow"`},
		{"an untested step gets no tests", Summary, `"setup":{"step":{"tried_other_start":true}}`, "setup.holds", `null`},
		{"a mean may be null", Answer, `"decision":"D.","after":{"share_of_capacity":{},"seconds":7,"replays":3}`, "after.mean_seconds", `null`},
		{"a purchase replaces an option", Answer, `"decision":"D.","decided_by_options":true,"today":{"recorded_seconds":9},"nodes":{"today":2},"options":[{"nodes":3}],"purchase":{"nodes":3,"busy":1}`, "sizes.1.busy", `1`},
		{"a plan gets an opening", Answer, `"decision":"Buy. It falls. But no. This holds if x."`, "opening.roles", `["decision","figures","reservation","premise"]`},
		{"a remedy precedes the purchase", Answer, `"decision":"Buy.","before_buying":"Look."`, "opening.also", `["Otherwise: Buy."]`},
		{"a refusal has its reason", Answer, `"decision":"No. Why.","kind":"cannot-tell"`, "opening.roles", `["decision","reservation"]`},
		{"a size gets an opening", Answer, `"policies":[{"policy":"a","sentences":["X."]},{"policy":"b","sentences":["Y."]}]`, "opening.headline", `["a: X.","b: Y."]`},
		{"its remedies go", Answer, `"policies":[],"opening":{"headline":["X; do it."]},"findings":[{"remedy":"do it"}]`, "opening.headline", `["X."]`},
		{"the whole run is the window", Answer, `"policies":[{"curve":[{"share_of_capacity":{"a":1}}]}]`, "policies.0.curve.0.window_share_of_capacity", `{"a":1}`},
		{"flags go", Answer, `"verdict":"v","sentences":["Few jobs (see --seeds); give --x. Good.","Give --y."]`, "sentences", `["Few jobs. Good.",""]`},
		{"a backtest gets its match", Answer, `"scored_jobs":1,"match":"good","sentences":["Good."]`, "findings.0.code", `"good-match"`},

		{"a sweep's warning could change it", Sweep, `"warnings":["w"]`, "warnings.0.weight", `"may-change"`},
		{"an estimate has one replay", Sweep, `"estimates":[{"times":{"a":1}}]`, "estimates.0.mean_times", `{"a":1}`},
		{"the load has moved", Sweep, `"axes":[{"paths":["workload.scale.load"]}]`, "axes.0.paths", `["scale.load"]`},
		{"a quota on an axis grew", Sweep, quotaAxis + "," + quotasGrew, "warnings.0.code", `"mislabelled-cells"`},
		{"a quota on an axis stayed", Sweep, quotaAxis, "warnings", `[]`},
		{"none was the default timeout", Sweep, `"axes":[{"paths":["waitForPodsReady.timeout"],"values":["5m","none"]}]`, "warnings.0.code", `"mislabelled-cells"`},
	} {
		once, err := c.upgraded([]byte("{" + c.old + "}"))
		if valueAt(once, "apiVersion") == "null" { // this kind has always had one
			once, err = c.upgraded([]byte(`{"apiVersion":"gangplan/v1alpha1",` + c.old + "}"))
		}
		if got := valueAt(once, c.path); err != nil || got != c.want {
			t.Errorf("%s: %s = %s (%v), want %s", c.name, c.path, got, err, c.want)
		}
		if twice, err := c.upgraded(once); err != nil || !bytes.Equal(once, twice) {
			t.Errorf("%s: a second upgrade gives %s (%v)", c.name, twice, err)
		}
	}
}

func TestOnlyALaterResultIsRefused(t *testing.T) {
	for text, want := range map[string]error{`{"apiVersion": "gangplan/v2"}`: ErrLater, `{"apiVersion": "v1"}`: nil, `{"a": `: nil, `[1]`: nil, `null`: nil} {
		if got, err := Answer([]byte(text)); !errors.Is(err, want) || string(got) != text {
			t.Errorf("%s became %s (%v), want the error %v", text, got, err, want)
		}
	}
}

func TestAStoredScenarioGetsTheGuessedUplinksOfItsManifest(t *testing.T) {
	const guess = "fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)"
	const header = "apiVersion: gangplan/v1alpha1\nkind: Scenario\n"
	for _, scenario := range []string{header, header + "assumed: ['as generated, " + guess + "']\n"} {
		got := withFactsOfRun(scenario, []string{"timing instant", guess})
		if strings.Count(got, `{code: guessed, field: fabric.levels.rack.oversubscription, value: "4"}`) != 1 {
			t.Errorf("want the fact once in\n%s", got)
		}
	}
	if got := withFactsOfRun(header, []string{"timing instant"}); strings.Contains(got, "guessed") {
		t.Errorf("without a guess, the scenario became\n%s", got)
	}
}
