package cli

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/importer/input"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// The log's p95 wait was 3.4h on 8 nodes.
const reactingSite = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 8, gpus: 8, gpuModel: a100}}
policies: [backfill]
workload: {trace: {file: reacting.csv.gz}}
`

func TestAPlanBuysTheCheapestOffer(t *testing.T) {
	fulltest.Only(t, "it makes several whole searches")
	inRecordedLogs(t)
	write(t, "site.yaml", reactingSite+`reference: {gpuModel: a100}
speeds: {a100: 1, h100: 3}
offers: [{name: old, gpus: 8, gpuModel: a100, nodeHour: 12}, {name: new, gpus: 8, gpuModel: h100, nodeHour: 13}]`)
	const target = " --target p95<=1h"
	p := answerOf[plan.Plan](t, "plan -f site.yaml --forbid packing,backfill-window,strategy --out p"+target)
	best := p.Offers.Cheapest()
	oneOffer := float64(*best.Nodes * 13 * 720)
	if best.Name != "new" || p.Cost.Amount != (5*13+2*12)*720 || p.Cost.Amount >= oneOffer || *p.After.Wait > 3600 {
		t.Fatalf("%s %+v", p.Decision, p.Offers)
	}
	wantHeadline(t, []string{pageOf(t, "p")}, "5 nodes of new (h100) and 2 nodes of old (a100)", "published ratios are 1.5 to 2.8", "llm-foundry")

	// The purchase is the one of size, and a run of it has the same wait.
	if a := answerOf[size.Answer](t, "size -f p/today/scenario.yaml"+target); *a.Offers[0].Nodes != *best.Nodes {
		t.Errorf("size buys %s, and the plan %s", a.Offers[0].Purchase(), best.Purchase())
	}
	bought := sizeOf(t, fmt.Sprintf("-f p/today/scenario.yaml --vary offers[new].buy=%d", *best.Nodes)+target)
	if bought.Curve[0].Seeds[0].Digest != best.Point.Seeds[0].Digest {
		t.Error("the scenario with the purchase is not the one that was sized")
	}
}

func TestAPlanOfAClusterThatOwnsNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	const site = `apiVersion: gangplan/v1
kind: Scenario
cluster: {nodes: []}
policies: [backfill]
prices: {nodeHour: {default: 20}}
rented: [{name: cloud, max: 2, gpus: 8, nodeHour: 30}]
workload: {trace: jobs.csv}
`
	write(t, "site.yaml", site)
	for column, want := range map[string]string{"recorded_wait_minutes": "5.0m in your log", "priority": "The log has no waits"} {
		log := "id,submit_minutes,duration_minutes,gpus," + column + "\n"
		for i := range 200 {
			log += fmt.Sprintf("%d,%d,60,8,5\n", i, 240*i)
		}
		write(t, "jobs.csv", log)
		p := answerOf[plan.Plan](t, "plan -f site.yaml --out "+column)
		if p.Mix == nil || p.Mix.Cheapest.Owned != 0 || !strings.Contains(p.Subject(), "on rented nodes") {
			t.Errorf("%s: %s %s", column, p.Subject(), p.Decision)
		}
		if page, _ := os.ReadFile(column + "/plan.html"); !strings.Contains(string(page), "5.0 minutes") || !strings.Contains(string(page), want) {
			t.Errorf("%s: the page lacks today's wait or %q", column, want)
		}
	}
}

func TestAPoolThatTheRecordNeverHadIsAWhatIf(t *testing.T) {
	fulltest.Only(t, "it makes several whole searches")
	inRecordedLogs(t)
	write(t, "site.yaml", reactingSite+"rented: [{name: cloud, max: 16, gpus: 8, nodeHour: 30}]")
	const flags = " -f site.yaml --target p95<=1h"
	if p := answerOf[plan.Plan](t, "plan"+flags); p.Obstacle != plan.NoPrice || *p.Match == record.Poor {
		t.Errorf("%s match: %s", *p.Match, p.Decision)
	}
	p := answerOf[plan.Plan](t, "plan --price 1.5 --out p"+flags)
	if p.Mix == nil || *p.Today.Met || *p.Match == record.Poor {
		t.Fatalf("%s match: %s", *p.Match, p.Decision)
	}
	wantHeadline(t, []string{pageOf(t, "p")}, fmt.Sprintf("Own %d nodes", p.After.Nodes))
	f := sizeOf(t, "--set prices.gpuHour.default=1.5"+flags)
	if f.Match != *p.Match || f.Mix.Cheapest == nil {
		t.Errorf("%s match: %v", f.Match, f.Sentences)
	}
}

func TestAPriceKeepsTheCurrencyOfThePools(t *testing.T) {
	site, err := file.Parse("site", []byte("apiVersion: gangplan/v1\nkind: Scenario\ncluster: {nodes: []}\nworkload: {trace: jobs.csv}\n"+
		"prices: {currency: USD}\nrented: [{name: cloud, max: 2, gpus: 8, nodeHour: 30}]"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := input.WithPrice(site, "225 JPY"); !strings.Contains(fmt.Sprint(err), "in JPY, but the scenario's pools and offers are in USD") {
		t.Error(err)
	}
	if priced, err := input.WithPrice(site, "2"); err != nil || priced.Prices.Currency != "USD" {
		t.Error(priced, err)
	}
}

// Three jobs come together for the two nodes of h100, while those of v100 are nearly idle.
func TestTheOptionsBuyTheModelThatIsShort(t *testing.T) {
	if testing.Short() {
		t.Skip("runs several whole commands")
	}
	t.Chdir(t.TempDir())
	log := "submit_minutes,duration_minutes,gpus,gpu_models,recorded_wait_minutes\n"
	for i := range 240 {
		log += fmt.Sprintf("%d,60,8,%s\n", 180*(i/4), []string{"v100,0", "h100,0", "h100,0", "h100,60"}[i%4])
	}
	write(t, "jobs.csv", log)
	for _, rows := range []string{"v,4,8,v100\nh,2,8,h100\n", "h,2,8,h100\nv,4,8,v100\n"} {
		write(t, "nodes.csv", "name,count,gpus,gpuModel\n"+rows)
		wantHeadline(t, []string{answerOf[plan.Plan](t, "plan jobs.csv --nodes nodes.csv --target p95<=30m").Decision}, "Buy at least 1 node of h100,")
	}
}
