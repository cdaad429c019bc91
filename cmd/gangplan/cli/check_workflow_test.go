package cli

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"gopkg.in/yaml.v3"
)

// TestCIWorkflow runs the steps of the guide's workflow on the merge commit of a pull request. A shell function stands
// in for gh, which needs GitHub, and the gangplan on the PATH for the one that the workflow installs.
func TestCIWorkflow(t *testing.T) {
	if os.Getenv("GANGPLAN_WORKFLOW") == "" {
		t.Skip("make e2e-workflow runs this with actionlint, git and kubectl")
	}
	source := blockWith(t, "yaml", "runs-on")
	lint := exec.Command("actionlint", "-")
	lint.Stdin = strings.NewReader(source)
	if out, err := lint.CombinedOutput(); err != nil {
		t.Fatalf("actionlint: %v\n%s", err, out)
	}
	var workflow struct {
		Jobs map[string]struct{ Steps []struct{ Run string } }
	}
	if err := yaml.Unmarshal([]byte(source), &workflow); err != nil {
		t.Fatal(err)
	}
	before, log := textOf(t, "../../../docs/examples/before.yaml"), textOf(t, "../../../docs/guides/month.csv")
	for _, c := range []struct {
		after, want string
		fails       bool
	}{
		{textOf(t, "../../../docs/examples/after.yaml"), "30 jobs of llm no longer fit", true},
		{inOneCohort(before), "an improvement", false},
		{before + "# a comment\n", "unchanged", false},
	} {
		t.Chdir(t.TempDir())
		env := append(os.Environ(), "RUNNER_TEMP="+t.TempDir(), "GITHUB_STEP_SUMMARY=summary.md", "PR=7", "GIT_CONFIG_GLOBAL="+os.DevNull)
		succeeds := func(script string) bool {
			step := exec.Command("bash", "-ec", `gh() { cp "$5" "posted-$3.md"; }; `+script)
			step.Env = env
			out, err := step.CombinedOutput()
			t.Logf("%s", out)
			return err == nil
		}
		write(t, "jobs.csv", log)
		write(t, "old", before)
		write(t, "new", c.after)
		if !succeeds(`git init -qb main; git config user.name test; git config user.email test@example.com
			mkdir deploy; echo 'resources: [queues.yaml]' > deploy/kustomization.yaml
			mv old deploy/queues.yaml; git add deploy jobs.csv; git commit -qm base
			git switch -qc change; mv new deploy/queues.yaml; git commit -qam change
			git switch -q --detach main; git merge -q --no-ff -m merge change`) {
			t.Fatal("the repository could not be made")
		}
		failed := false
		for _, step := range workflow.Jobs["review"].Steps {
			if step.Run != "" && !strings.HasPrefix(step.Run, "go install") && !succeeds(step.Run) {
				failed = true
			}
		}
		comment := textOf(t, "posted-7.md")
		if failed != c.fails || !strings.Contains(comment, c.want) || textOf(t, "summary.md") != comment {
			t.Errorf("expected %q; failed: %v, with the comment\n%s", c.want, failed, comment)
		}
	}
}
