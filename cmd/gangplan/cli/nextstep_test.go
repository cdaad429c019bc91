package cli

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
)

func TestANextCommandQuotesWhatBashOrZshWouldExpand(t *testing.T) {
	for word, want := range map[string]string{
		"events[0].at=6d":  "'events[0].at=6d'",
		"p95<=6h":          "'p95<=6h'",
		"wait.*":           "'wait.*'",
		"=log.csv":         "'=log.csv'",
		"namespace!=a":     "'namespace!=a'",
		"~a #1":            "'~a #1'",
		"it's":             `'it'\''s'`,
		"llm=48,vision=32": "llm=48,vision=32",
	} {
		if got := nextCommand(word)[1]; got != want {
			t.Errorf("%s is printed as %s, want %s", word, got, want)
		}
	}
}

func TestTheNextCommandLeavesOutThePeriodIfTheHeadlineSaysSo(t *testing.T) {
	for code, want := range map[notice.Code][]string{
		notice.LaterJobsMiss: {"gangplan", "plan", "log.csv", "--nodes 4x8"},
		"":                   nil,
	} {
		cmd := newPlan()
		newRoot().AddCommand(cmd)
		if err := cmd.ParseFlags([]string{"log.csv", "--nodes", "4x8", "--from", "1d", "--to", "9d", "--out", "plan"}); err != nil {
			t.Fatal(err)
		}

		b := &answer.Brief{Sentences: []answer.Sentence{{Code: code}}}
		offerWholeLog(cmd, b)
		if !slices.Equal(b.Next, want) {
			t.Errorf("after a sentence with the code %q, the next command is %q, want %q", code, b.Next, want)
		}
	}
}
