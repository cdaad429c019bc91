package cli

import (
	"html"
	"os"
	"regexp"
	"strings"
	"testing"
)

// headlineFor runs a command, and returns the headline of its brief or its page.
func headlineFor(t *testing.T, line string) string {
	t.Helper()
	if !strings.HasPrefix(line, "report ") {
		brief, _ := gangplan(t, 0, strings.Fields(line+" -o brief")...)
		return headlineOf(brief)
	}
	page, _ := gangplan(t, 0, strings.Fields(line+" -o -")...)
	doubts := regexp.MustCompile(`<dt>Match</dt><dd>[^<]*|aria-label="Caveats">.*`).FindAllString(page, -1)
	return headlineOfPage(page) + " " + html.UnescapeString(strings.Join(doubts, " "))
}

func TestStoredRunsKeepTheirHeadline(t *testing.T) {
	if testing.Short() {
		t.Skip("runs several whole commands")
	}
	const overloaded = scenarioHead + `cluster: {synthetic: {hosts: 1, gpus: 8}}
workload: {jobs: [{id: a, count: 40, submitEvery: 1h, gpus: 8, duration: 90m}]}
policies: [gang]
`
	withHole := strings.Replace(ofChainLog, "log.csv}", "log.csv}, holes: [{lacks: other-users, detail: the jobs of others}]", 1)
	for want, scenario := range map[string]string{
		"more than the cluster's 8 GPUs": ofChainLog,
		"Do not act on this result.":     withHole,
		"jobs ask for":                   overloaded,
	} {
		t.Run(want, func(t *testing.T) {
			t.Chdir(t.TempDir())
			write(t, "s.yaml", scenario)
			write(t, "log.csv", chainLog+"wide,c,0,0,36000,8\n")
			gangplan(t, 0, "run", "-f", "s.yaml", "--set", "scale.cluster=2", "--out", "b")
			for _, line := range []string{
				"run -f s.yaml --out a", "compare a b", "report a", "report a b",
				"sweep -f s.yaml --vary cluster.synthetic.hosts=1,2 --plots=false --out sweep", "sweep show sweep", "report sweep",
				"compare sweep/hosts=1 sweep/hosts=2",
			} {
				// A page's finding may have the long form of a caveat.
				headline := headlineFor(t, line)
				finding, _, _ := strings.Cut(headline, `aria-label="Caveats"`)
				if !saysOnce(finding, want) && !saysOnce(headline, want) {
					t.Errorf("the headline of %s should say it once: %s", line, headline)
				}
			}
		})
	}
}

func TestStoredRunsAdmitAPoorMatchOfToday(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "s.yaml", ofChainLog)
	write(t, "log.csv", "id,submit_seconds,start_seconds,duration_seconds,gpus\na,0,7200,60,8\nb,600,9000,60,8\n")
	gangplan(t, 0, "run", "-f", "s.yaml", "--out", "a")
	gangplan(t, 0, "run", "-f", "s.yaml", "--set", "scale.cluster=2", "--out", "b")
	for _, line := range []string{"report a", "report a b", "compare a b", "report b", "compare b a"} {
		headline := headlineFor(t, line)
		if strings.HasPrefix(line, "compare ") {
			table, _ := gangplan(t, 0, strings.Fields(line+" -o table")...)
			headline = headlineOf(table)
		}
		doubtsReplay := strings.Contains(headline, "Poor match") || strings.Contains(headline, "<dd>Poor") || strings.Contains(headline, "not hold for your cluster")
		if !doubtsReplay {
			t.Errorf("%s: %s", line, headline)
		}
	}
}

func TestAnUnrankedHeadlineGivesItsReason(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "s.yaml", ofChainLog)
	write(t, "log.csv", chainLog)
	gangplan(t, 0, "run", "-f", "s.yaml", "--policy", "gang,backfill", "--seed", "1", "--out", "a")
	gangplan(t, 0, "run", "-f", "s.yaml", "--policy", "gang,backfill", "--seed", "2", "--out", "b")
	for line, want := range map[string]string{
		"compare a b": "differ only in their seeds",
		"sweep -f s.yaml --set workload.trace.window.from=30m --vary workload.start=empty,warm --plots=false --out start": "with start=empty and",
		"sweep -f s.yaml --set workload.feedback=true --set until=5h --vary scale.cluster=1,2,3 --plots=false --out some": "gangplan does not rank cluster=1",
		"sweep -f s.yaml --set workload.feedback=true --set until=5h --vary scale.cluster=1,2 --plots=false --out sweep":  "users who react",
	} {
		if headline := headlineFor(t, line); !strings.Contains(headline, want) {
			t.Errorf("%s: %s", line, headline)
		}
	}
}

const onFastNetwork = scenarioHead + `cluster: {synthetic: {hosts: 4, gpus: 8}}
fabric: h100-ndr
workload: {jobs: [{id: a, count: 2, gpus: 32, duration: 1h}], models: llm}
policies: [gang]
`

func TestNetworksAreComparedOnlyWithOneReference(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "s.yaml", onFastNetwork)
	gangplan(t, 0, "run", "-f", "s.yaml", "--out", "fast")
	gangplan(t, 0, "run", "-f", "s.yaml", "--set", "fabric=legacy-25g", "--out", "slow")
	gangplan(t, 0, "run", "-f", "s.yaml", "--set", "fabric=legacy-25g", "--set", "reference.fabric=h100-ndr", "--out", "fair")
	for line, want := range map[string]bool{
		"compare slow fast": true, "report slow fast": true, "compare fair fast": false,
		"sweep -f s.yaml --vary fabric=h100-ndr,legacy-25g --plots=false --out sweep": false,
	} {
		if headline := headlineFor(t, line); strings.Contains(headline, "reference.fabric") != want {
			t.Errorf("%s: %s", line, headline)
		}
	}
}

func TestAHeadlineSaysOnceThatSpeedsAreMissing(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "s.yaml", strings.Replace(batch, "hosts: 1", "hosts: 1, gpuModel: a100", 1))
	for _, line := range []string{
		"sweep -f s.yaml --vary cluster.synthetic.gpuModel=a100,h100 --plots=false --out sweep", "report sweep",
		"compare sweep/gpuModel=a100 sweep/gpuModel=h100",
	} {
		if headline := headlineFor(t, line); strings.Count(headline, "assumes that jobs run") != 1 {
			t.Errorf("%s: %s", line, headline)
		}
	}
}

func TestThePageOfAStoredWhatIfHasItsEffect(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "s.yaml", scenarioHead+batches{jobs: 6, atOnce: 4}.onNodes(t, 4))
	gangplan(t, exitOK, "run", "-f", "s.yaml", "--out", "today")
	gangplan(t, exitOK, "run", "-f", "s.yaml", "--set", "scale.cluster=1.5", "--out", "larger")

	const effect = "With scale.cluster=1.5, the p95 wait falls from 60m to 0s"
	gangplan(t, exitOK, "report", "larger", "-o", "page.html")
	page, err := os.ReadFile("page.html")
	if err != nil || !strings.Contains(string(page), `"outcome">`+effect) {
		t.Errorf("the page does not open with %q (%v)", effect, err)
	}

	compared := oneLineBrief(t, "compare today larger")
	if strings.Contains(compared, effect) || strings.Contains(compared, "These figures include") || !strings.Contains(compared, "Match: Good") {
		t.Error(compared)
	}
}

// saysOnce passes over the sentence with which an overload leads, since a page also has that finding in full.
func saysOnce(headline, words string) bool {
	withoutLead := strings.Replace(headline, "The jobs ask for", "", 1)
	return strings.Contains(headline, words) && strings.Count(withoutLead, words) <= 1
}
