package cli

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

func TestAShortNameGivesTheFiguresOfItsPath(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLogs(t)
	const site = "docs/guides/month.csv --nodes 3x4x8 --quotas llm=48,speech=16,vision=32 --infer=false --policy kueue --replays 1 -o csv"
	unchanged := either(t, words("run "+site)...)

	for short, path := range map[string]string{
		"demand=0.5":   "scale.demand=0.5",
		"quota.llm=64": "queues[llm].quota.gpu=64",
		"uplinks=16:1": "fabric.levels.rack.oversubscription=16",
	} {
		for _, flag := range []string{"--set", "--vary"} {
			got := either(t, words(fmt.Sprint("run ", site, " ", flag, " ", short))...)
			want := either(t, words(fmt.Sprint("run ", site, " ", flag, " ", path))...)
			if got != want || got == unchanged {
				t.Errorf("%s %s gives\n%s\nwant a change to\n%s", flag, short, got, want)
			}
		}
	}
}

func TestHelpListsEachFlagOnce(t *testing.T) {
	var check func(*cobra.Command)
	check = func(cmd *cobra.Command) {
		help := flagsHelp(cmd)
		if !cmd.HasParent() {
			help += "\n" + newLimitsTopic(cmd).Long
		}
		cmd.LocalFlags().VisitAll(func(flag *pflag.Flag) {
			entry := "\n      --" + flag.Name + " "
			if flag.Shorthand != "" {
				entry = "\n  -" + flag.Shorthand + ", --" + flag.Name + " "
			}
			if got := strings.Count(help, entry); got != 1 && !flag.Hidden {
				t.Errorf("%s lists --%s %d times, want once", cmd.CommandPath(), flag.Name, got)
			}
		})

		for _, below := range cmd.Commands() {
			check(below)
		}
	}
	check(newRoot())
}

func TestEveryHelpBeginsWithAQuestionAndFitsAScreen(t *testing.T) {
	var check func(*cobra.Command)
	check = func(cmd *cobra.Command) {
		lines := strings.Split(mustPass(t, strings.TrimPrefix(cmd.CommandPath(), "gangplan")+" --help"), "\n")
		if !strings.HasSuffix(lines[0], "?") && !cmd.IsAdditionalHelpTopicCommand() {
			t.Errorf("%s begins with %q, want a question", cmd.CommandPath(), lines[0])
		}
		for _, line := range lines {
			if width := utf8.RuneCountInString(line); width > 80 {
				t.Errorf("%s has a line of %d columns, want at most 80: %s", cmd.CommandPath(), width, line)
			}
		}
		for _, below := range cmd.Commands() {
			check(below)
		}
	}
	check(newRoot())
}
