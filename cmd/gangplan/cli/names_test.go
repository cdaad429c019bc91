package cli

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
)

// A naming gives the queues, tenants and jobs of a log their names. Each begins with its plain name, which keeps their order.
type naming func(plain string) string

func plainNaming(plain string) string { return plain }

func oddNaming(seed uint64) naming {
	r := rand.New(rand.NewPCG(seed, 1))
	parts := []string{" ML", " (EU)", "[0]", "]", ", b", `"x"`, "'s", "=2", "; c", ": d", " #e", "{f}", " Inc.", `\`}
	names := map[string]string{}
	return func(plain string) string {
		if names[plain] == "" {
			r.Shuffle(len(parts), func(i, k int) { parts[i], parts[k] = parts[k], parts[i] })
			names[plain] = plain + strings.Join(parts[:1+r.IntN(len(parts))], "")
		}
		return names[plain]
	}
}

// writeNamedLog writes a log in which job01 and many later jobs wait for the quota of queue0.
func writeNamedLog(t *testing.T, path string, seed uint64, name, id naming) {
	r := rand.New(rand.NewPCG(seed, 2))
	rows := [][]string{{"id", "submit_minutes", "duration_minutes", "gpus", "queue", "tenant"}}
	for i := range 60 {
		queue, tenant := fmt.Sprint("queue", i%4/3), fmt.Sprint("tenant", r.IntN(3))
		rows = append(rows, []string{id(fmt.Sprintf("job%02d", i)), fmt.Sprint(i/4*900 + i), fmt.Sprint(60 + r.IntN(200)), "8", name(queue), name(tenant)})
	}

	var log strings.Builder
	if err := csv.NewWriter(&log).WriteAll(rows); err != nil {
		t.Fatal(err)
	}
	write(t, path, log.String())
}

// answersUnder returns the numbers, the verdicts and the remedies that some commands print for a naming, by their JSON paths.
func answersUnder(t *testing.T, seed uint64, policy string, name naming) map[string]any {
	t.Chdir(t.TempDir())

	// A job's ID seeds its draws. So the runs have no latencies, and the advice, whose replays draw a jitter, has plain IDs.
	writeNamedLog(t, "jobs.csv", seed, name, name)
	writeNamedLog(t, "plain-ids.csv", seed, name, plainNaming)
	site := []string{"--nodes", "4x8", "--policy", policy, "--quotas", fmt.Sprintf("%q=8,%q=8", name("queue0"), name("queue1"))}
	site = append(site, "--set", "timing=instant")
	isRemedy := regexp.MustCompile(`\.(verdict|rule|field|value|changes\[\d+\](\.name)?)$`)

	answers := map[string]any{}
	for _, arguments := range [][]string{
		append([]string{"run", "jobs.csv", "--steps=false", "--out", "runs"}, site...),
		{"explain", "runs/" + policy, name("job01")},
		append([]string{"advise", "plain-ids.csv", "--accept-load", "--require", "reclaim", "--out", "advice"}, site...),
		{"run", "-f", "advice/scenario.yaml"},
	} {
		var out, messages strings.Builder
		code := execute(t.Context(), append(arguments, "-o", "json"), strings.NewReader(""), &out, &messages)
		if code != exitOK || !json.Valid([]byte(out.String())) {
			t.Fatalf("gangplan %q: exit code %d\n%s", arguments, code, &messages)
		}
		if arguments[0] == "explain" && !strings.Contains(out.String(), `"victims": []`) {
			t.Errorf("gangplan %q has no remedy that evicts nothing:\n%s", arguments, &out)
		}

		for path, value := range jsonLeaves(t, out.String()) {
			if _, isText := value.(string); !isText || isRemedy.MatchString(path) {
				answers[fmt.Sprint(arguments[:2], path)] = value
			}
		}
	}
	return answers
}

func TestNamesChangeNoFigureAndNoRemedy(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range uint64(6) {
		policy := []string{"yunikorn", "volcano", "gang"}[seed%3]
		t.Run(fmt.Sprint(policy, seed), func(t *testing.T) {
			odd := answersUnder(t, seed, policy, oddNaming(seed))
			plain := answersUnder(t, seed, policy, plainNaming)
			for path, want := range plain {
				if odd[path] != want {
					t.Errorf("%s is %v, but %v with plain names", path, odd[path], want)
				}
			}
			if len(odd) != len(plain) {
				t.Errorf("there are %d values, but %d with plain names", len(odd), len(plain))
			}
		})
	}
}

func TestQuotasAreInferredAndPrintedForQueuesOfAnyName(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := contentOf(t, "../../../testdata/demos/month.csv")
	t.Chdir(t.TempDir())
	write(t, "jobs.csv", strings.ReplaceAll(log, ",llm", `,"llm, EU"`))

	const found = `quotas seem to be "llm, EU"=48, speech=16`
	expectCommand(t, "run jobs.csv --nodes 3x4x8 --policy kueue -o brief", exitOK, found)
}
