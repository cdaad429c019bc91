package cli

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"gopkg.in/yaml.v3"
)

// standInForGH keeps the action's comment in $RUNNER_TEMP/posted, beside that of another action. It fails a second
// POST, a request to another server, and any other request than the four that the action needs.
const standInForGH = `gh() {
  local posted=$RUNNER_TEMP/posted
  touch "$posted"
  [ "https://${GH_HOST:-github.com}" = "$GITHUB_SERVER_URL" ] && [ "$GH_ENTERPRISE_TOKEN" = "$GH_TOKEN" ] || return 1
  case "$2 $4" in
  "repos/o/r/issues/7/comments ") jq -Rs '[{id: 1, body: "other"}, {id: 2, body: .}] | map(.user.login = "github-actions[bot]")' "$posted" ;;
  "repos/o/r/issues/7/comments POST") [ ! -s "$posted" ] && echo "${6#body=}" > "$posted" ;;
  "repos/o/r/issues/comments/2 PATCH") echo "${6#body=}" > "$posted" ;;
  "repos/o/r/pulls/7 ") cat pull.json ;;
  *) return 1 ;;
  esac
}
`

// pullRequest leaves a shallow checkout of a merge commit, as actions/checkout does.
const pullRequest = `git init -qb main origin; cd origin; git config user.name test; git config user.email test@example.com
mkdir deploy; echo 'resources: [queues.yaml]' > deploy/kustomization.yaml
mv ../old deploy/queues.yaml; mv ../jobs.csv .; mkdir corpus
for log in a b; do
  echo '{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {racks: 3, hosts: 4, gpus: 8}},
    workload: {trace: {file: ../jobs.csv, window: {to: 7d}}}}' > corpus/$log.yaml
done
git add .; git commit -qm first
eval "$BASE"; git add .; git commit -q --allow-empty -m base
git switch -qc change; mv ../new deploy/queues.yaml; eval "$MOVE"; git add .; git commit -qam change
git switch -qc merge main; git merge -q --no-ff -m merge change
git clone -q --depth 1 "file://$PWD" ../checkout; git rev-parse main > ../base`

type compositeAction struct {
	Inputs map[string]struct{ Default string }
	Runs   struct {
		Steps []struct {
			If, Run string
			Env     map[string]string
		}
	}
}

func bashSucceeds(t *testing.T, script string, env ...string) bool {
	step := exec.Command("bash", "-eo", "pipefail", "-c", script)
	step.Env = append(os.Environ(), env...)
	out, err := step.CombinedOutput()
	t.Logf("%s", out)
	return err == nil
}

// passes runs the shell steps as a runner does.
func (a *compositeAction) passes(t *testing.T, with map[string]string, isCached bool) bool {
	var pairs []string
	for name, input := range a.Inputs {
		pairs = append(pairs, "${{ inputs."+name+" }}", cmp.Or(with[name], input.Default))
	}
	passed := true
	for _, step := range a.Runs.Steps {
		if strings.Contains(step.If, "event_name") {
			t.Errorf("a step is skipped for some events, which then pass: %s", step.If)
		}
		if strings.Contains(step.Run, "${{") {
			t.Errorf("an expression reaches the shell as code:\n%s", step.Run)
		}
		isDue := passed || strings.Contains(step.If, "!cancelled()")
		if !isDue || isCached && strings.Contains(step.If, "cache-hit") {
			continue
		}
		var env []string
		for name, value := range step.Env {
			env = append(env, name+"="+strings.NewReplacer(pairs...).Replace(value))
		}
		passed = bashSucceeds(t, standInForGH+step.Run, env...) && passed
	}
	return passed
}

// actionOnRunner prepares the environment of a runner. root is the checkout, and temp $RUNNER_TEMP.
func actionOnRunner(t *testing.T) (action compositeAction, root, temp string) {
	if os.Getenv("GANGPLAN_WORKFLOW") == "" {
		t.Skip("make e2e-workflow runs this with actionlint, git, jq and kubectl")
	}
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	if err := yaml.Unmarshal([]byte(textOf(t, root+"/action.yml")), &action); err != nil {
		t.Fatal(err)
	}
	temp = t.TempDir()
	for name, value := range map[string]string{"GITHUB_ACTION_PATH": root, "RUNNER_TEMP": temp, "GITHUB_SHA": "HEAD", "GITHUB_REPOSITORY": "o/r",
		"GITHUB_OUTPUT": temp + "/output", "GITHUB_STEP_SUMMARY": "summary.md", "GITHUB_EVENT_PATH": "event.json", "GIT_CONFIG_GLOBAL": os.DevNull} {
		t.Setenv(name, value)
	}
	t.Setenv("GITHUB_SERVER_URL", "https://github.com")
	return action, root, temp
}

// lintedAction is actionOnRunner for a workflow that actionlint must accept.
func lintedAction(t *testing.T, workflow string) (action compositeAction, root, temp string) {
	action, root, temp = actionOnRunner(t)
	t.Chdir(t.TempDir())
	write(t, "gate.yml", workflow)
	if !bashSucceeds(t, `git init -q; mkdir -p .github/workflows tools/gangplan; mv gate.yml .github/workflows
		cp "$GITHUB_ACTION_PATH/action.yml" tools/gangplan; actionlint`) {
		t.Fatal("actionlint rejects the workflow")
	}
	return action, root, temp
}

// TestCIWorkflow lints the guide's workflow, and runs the action on successive versions of one pull request.
func TestCIWorkflow(t *testing.T) {
	action, root, temp := lintedAction(t, blockWith(t, "yaml", "runs-on"))
	before, harmful := textOf(t, root+"/docs/examples/before.yaml"), textOf(t, root+"/docs/examples/after.yaml")
	const (
		breakBase    = "echo 'resources: [missing.yaml]' > deploy/kustomization.yaml"
		repair       = "git checkout -q HEAD~ deploy/kustomization.yaml"
		addChart     = "cp deploy/queues.yaml chart.yaml"
		failsHalfway = "[ -f chart.yaml ] || echo '{'; cat chart.yaml"
	)
	for i, c := range []struct {
		event, base                            string // base edits the main branch before the change
		after, move, label, input, value, want string
		hasCorpus, passes                      bool
	}{
		{after: harmful, want: "30 jobs of llm no longer fit"},
		{after: harmful, label: "gangplan-accept", want: "accepts this result", passes: true},
		{after: inOneCohort(before), input: "render", value: "cat deploy/queues.yaml", want: "an improvement", passes: true},
		{after: before, move: "cp deploy/queues.yaml first.yaml", input: "manifests", value: "first.yaml", want: "no manifests before", passes: true},
		{after: harmful, move: "mv deploy moved", input: "manifests", value: "./moved/", want: "30 jobs of llm no longer fit"},
		{after: before, move: "mv deploy/queues.yaml q.yaml", input: "manifests", value: "q.yaml", want: "unchanged", passes: true},
		{after: harmful, move: "mkdir part; mv deploy/queues.yaml part", input: "manifests", value: "part", want: "were not found"},
		{after: "{", want: "The log of the job has the error"},
		{after: before + "# a comment\n", input: "manifests", value: "deploy/queues.yaml", want: "unchanged", passes: true},
		{after: harmful, label: "gangplan-accept", input: "args", value: "--protect $HOME", want: "HOME"},

		{base: breakBase, after: before, move: repair, want: "the last commit that does", passes: true},
		{base: breakBase, after: harmful, move: repair, want: "30 jobs of llm no longer fit"},
		{base: breakBase, after: harmful, label: "gangplan-accept", want: "The log of the job has the error"},
		{after: before, move: addChart, input: "render", value: failsHalfway, want: "it counts as empty", passes: true},
		{after: strings.ReplaceAll(before, "namespaceSelector: {}", ""), move: addChart, input: "render", value: failsHalfway, want: "admits nothing"},
		{after: harmful, move: "mv deploy/queues.yaml chart.yaml", input: "render", value: failsHalfway, want: "were not found"},
		{after: harmful, input: "render", value: "test -f event.json; cat deploy/queues.yaml", want: "not in a clean checkout"},

		{hasCorpus: true, after: harmful, want: "jobs fare worse in 2 of 2 logs"},
		{hasCorpus: true, after: harmful, label: "gangplan-accept", want: "accepts this result", passes: true},
		{hasCorpus: true, after: inOneCohort(before), input: "render", value: "cat deploy/queues.yaml", want: "geomean of 2", passes: true},
		{hasCorpus: true, after: before, move: "cp deploy/queues.yaml first.yaml", input: "manifests", value: "first.yaml", want: "no manifests before", passes: true},
		{hasCorpus: true, after: harmful, label: "gangplan-accept", input: "trace", value: "jobs.csv", want: "Give either corpus"},

		{event: "merge_group", after: harmful, want: "30 jobs of llm no longer fit"},
		{event: "merge_group", after: harmful, label: "gangplan-accept", want: "accepts this result", passes: true},
		{event: "merge_group", after: before + "# a comment\n", want: "unchanged", passes: true},
		{event: "push", after: before + "# a comment\n", want: "The event push has no change"},
		{event: "pull_request_target", after: harmful, label: "gangplan-accept", want: "only on pull_request and merge_group"},
	} {
		t.Chdir(t.TempDir())
		write(t, "jobs.csv", textOf(t, root+"/docs/guides/month.csv"))
		write(t, "old", before)
		write(t, "new", c.after)
		if !bashSucceeds(t, pullRequest, "BASE="+c.base, "MOVE="+c.move) {
			t.Fatal("the repository could not be made")
		}
		t.Chdir("checkout")
		event := cmp.Or(c.event, "pull_request")
		writeEvent(t, event, c.label)
		with := map[string]string{"manifests": "deploy", "trace": "jobs.csv", "nodes": "3x4x8"}
		if c.hasCorpus {
			with = map[string]string{"manifests": "deploy", "corpus": "corpus"}
		}
		with[c.input] = c.value
		passed := action.passes(t, with, i > 0)
		summary := textOf(t, "summary.md")
		if passed != c.passes || !strings.Contains(summary, c.want) {
			t.Errorf("expected %q; passed: %v, with the summary\n%s", c.want, passed, summary)
		}
		comment := textOf(t, temp+"/posted")
		if strings.HasSuffix(comment, summary) != (event == "pull_request") {
			t.Errorf("after the event %s, the comment is\n%s", event, comment)
		}
	}
}

// standInForGate records its last arguments, and fails with a report of $LINES_OF_REPORT lines.
const standInForGate = `#!/bin/bash
printf '<%s>' "${@:10}" > "$RUNNER_TEMP/arguments"
seq -f 'line %g of the report' "$LINES_OF_REPORT"
exit 1
`

// TestCIWorkflowOnAnyServer checks what the action hands to the gate and to gh.
func TestCIWorkflowOnAnyServer(t *testing.T) {
	action, _, temp := actionOnRunner(t)
	if !bashSucceeds(t, `mkdir "$RUNNER_TEMP/gangplan-bin"; cd "$_"; echo "$GATE" > gangplan; chmod +x gangplan`, "GATE="+standInForGate) {
		t.Fatal("the stand-in could not be made")
	}
	for _, c := range []struct {
		host, event, args, want string // want is "" if the gate must not run
		isLong                  bool
	}{
		{host: "github.com", want: "<-o><markdown>"},
		{host: "git.example", event: "merge_group", args: "--strict\n --protect  a\n", want: "<--strict><--protect><a><-o><markdown>"},
		{host: "git.example", args: "--set 'a={b: 6m,\nc: 1}' $(id) *", want: "<--set><a={b: 6m, c: 1}><$(id)><*><-o><markdown>", isLong: true},
		{host: "git.example", args: "--set 'a"},
	} {
		t.Chdir(t.TempDir())
		for _, name := range []string{"jobs.csv", "old", "new"} {
			write(t, name, name)
		}
		if !bashSucceeds(t, `: > "$RUNNER_TEMP/arguments"; `+pullRequest) {
			t.Fatal("the repository could not be made")
		}
		t.Chdir("checkout")
		writeEvent(t, cmp.Or(c.event, "pull_request"), "gangplan-accept")
		t.Setenv("GITHUB_SERVER_URL", "https://"+c.host)
		t.Setenv("LINES_OF_REPORT", "3")
		if c.isLong {
			t.Setenv("LINES_OF_REPORT", "9000")
		}

		passed := action.passes(t, map[string]string{"manifests": "deploy/queues.yaml", "args": c.args}, true)
		if got := textOf(t, temp+"/arguments"); got != c.want || passed != (c.want != "") {
			t.Errorf("%q: arguments = %s, want %s; passed: %v", c.args, got, c.want, passed)
		}
		comment := textOf(t, temp+"/posted")
		if saysCut := strings.Contains(comment, "cut short"); saysCut != c.isLong || len(comment) > 65536 {
			t.Errorf("%q: the comment has %d bytes; says that it is cut: %v", c.args, len(comment), saysCut)
		}
	}
}

// policyRequest is pullRequest for the program of the policy guide, in a workspace with this checkout.
const policyRequest = `git init -qb main origin; cd origin; git config user.name test; git config user.email test@example.com
mkdir -p cmd/myplan corpus/month; mv ../main.go cmd/myplan; mv ../scenario.yaml corpus/month; mv ../jobs.csv .
GOWORK=off go mod init example.com/myplan; go work init . "$GITHUB_ACTION_PATH"; git add .; git commit -qm first
eval "$BASE"; git add .; git commit -q --allow-empty -m base
git switch -qc change; eval "$EDIT"; git add .; git commit -q --allow-empty -m change
git switch -qc merge main; git merge -q --no-ff -m merge change
git clone -q --depth 1 "file://$PWD" ../checkout`

// TestCIWorkflowForPolicies runs the action on pull requests that edit a policy.
func TestCIWorkflowForPolicies(t *testing.T) {
	step := blockWith(t, "yaml", "package: ")
	workflow, _, _ := strings.Cut(blockWith(t, "yaml", "runs-on"), "    - uses: ./tools")
	program := fence.FindStringSubmatch(textOf(t, "../../../docs/guides/write-a-policy.md"))[2]
	action, root, temp := lintedAction(t, workflow+"    "+strings.ReplaceAll(step, "\n", "\n    "))

	const (
		scenario = "{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 10, gpus: 8}},\n" +
			"workload: {trace: {file: ../../jobs.csv}}, policies: [shortest-first]}\n"
		longestFirst = "sed -i 's/+ min(runTime/- min(runTime/' cmd/myplan/main.go"
		restore      = "git checkout -q HEAD~ cmd"
	)
	for _, c := range []struct {
		base, edit, label, want string
		passes                  bool
	}{
		{want: "| month | shortest-first | equal |", passes: true},
		{edit: longestFirst, want: "| month | shortest-first | failed |"},
		{edit: longestFirst, label: "gangplan-accept", want: "accepts this result", passes: true},
		{edit: "sed -i 's/v.Job(job)/v.Job(-job)/' cmd/myplan/main.go", label: "gangplan-accept", want: "policy shortest-first failed"},
		{base: "git rm -qr cmd", edit: restore, want: "these are the first policies", passes: true},
		{base: "git mv cmd old", edit: "git mv old cmd", want: "the base cannot run the corpus"},
	} {
		t.Chdir(t.TempDir())
		write(t, "jobs.csv", textOf(t, root+"/docs/guides/month.csv"))
		write(t, "main.go", program)
		write(t, "scenario.yaml", scenario)
		if !bashSucceeds(t, policyRequest, "BASE="+c.base, "EDIT="+c.edit) {
			t.Fatal("the repository could not be made")
		}
		t.Chdir("checkout")
		writeEvent(t, "pull_request", c.label)

		passed := action.passes(t, map[string]string{"package": "./cmd/myplan", "corpus": "corpus/"}, true)
		comment := textOf(t, temp+"/posted")
		if passed != c.passes || !strings.Contains(comment, c.want) || strings.Contains(comment, "--update") {
			t.Errorf("expected %q; passed: %v, with the comment\n%s", c.want, passed, comment)
		}
		if !bashSucceeds(t, `[ "$(echo corpus* corpus/*)" = "corpus corpus/month" ]`) {
			t.Error("the action has left files in the workspace")
		}
	}
}

// writeEvent describes an event of pull request 7, which has one label.
func writeEvent(t *testing.T, name, label string) {
	t.Setenv("GITHUB_EVENT_NAME", name)
	pull := fmt.Sprintf(`{"number": 7, "labels": [{"name": %q}], "head": {"repo": {"full_name": "o/r"}}}`, label)
	write(t, "pull.json", pull)

	payload := `{"pull_request": ` + pull + "}"
	if name == "merge_group" {
		base := strings.TrimSpace(textOf(t, "../base"))
		payload = fmt.Sprintf(`{"merge_group": {"base_sha": %q, "head_ref": "refs/heads/gh-readonly-queue/main/pr-7-%[1]s"}}`, base)
	}
	write(t, "event.json", payload)
}
