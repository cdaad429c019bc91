package cli

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// In the first two weeks, eight jobs a day come to four nodes at once, and then only one.
func TestThePageOfARunLeadsWithTheConditionOfAPurchase(t *testing.T) {
	t.Chdir(t.TempDir())
	log := "submit_hours,duration_hours,gpus\n"
	for day := range 28 {
		log += strings.Repeat(fmt.Sprintf("%d,4,8\n", 24*day), 8-7*(day/14))
	}
	if err := os.WriteFile("jobs.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	either(t, "run", "jobs.csv", "--nodes", "4x8", "--policy", "backfill", "--steps", "--report", "page.html")
	page, err := os.ReadFile("page.html")
	if err != nil || !strings.Contains(string(page), "<h1>Buy only if the demand returns") {
		t.Errorf("the page has another headline: %v", err)
	}
}
