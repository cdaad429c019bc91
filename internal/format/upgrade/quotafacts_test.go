package upgrade_test

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/upgrade"
	"gopkg.in/yaml.v3"
)

func TestTheFactsOfAWhatIfOnADatedQuotaStillOpen(t *testing.T) {
	const stored = `{apiVersion: gangplan/v1, kind: Scenario, facts: [
  {code: since-quota-change, field: llm, value: 22d},
  {code: recent-quota-change, field: llm, value: "on 22d, and the log has only 3.0d after that"},
  {code: guessed, field: fabric.profile, value: h100-ndr}]}`
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(stored), &document); err != nil {
		t.Fatal(err)
	}
	upgrade.Document(document.Content[0])

	type fact struct {
		Code         notice.FactCode
		Field, Value string
	}
	var got struct{ Facts []fact }
	if err := document.Decode(&got); err != nil {
		t.Fatal(err)
	}
	want := []fact{
		{Code: notice.FactSinceChange, Field: "the quota of llm last changed then", Value: "22d"},
		{Code: notice.FactRecentChange, Field: "llm", Value: "the quota of llm last changed on 22d, and the log has only 3.0d after that"},
		{Code: notice.FactGuessed, Field: "fabric.profile", Value: "h100-ndr"},
	}
	if !slices.Equal(got.Facts, want) {
		t.Errorf("facts = %+v, want %+v", got.Facts, want)
	}
}
