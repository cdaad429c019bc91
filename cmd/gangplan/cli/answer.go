package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/launch"
)

// briefFormat is the default on a terminal, for the commands that have it.
const briefFormat = "brief"

// inputWords returns the arguments and flags of a command that say which scenario it read, so that
// another command can read the same. It returns false if that came from standard input.
func inputWords(cmd *cobra.Command) (words []string, repeatable bool) {
	inputs := pflag.NewFlagSet("", pflag.ContinueOnError)
	new(startFlags).add(inputs)
	words = givenWords(cmd, func(name string) bool { return name == "file" || inputs.Lookup(name) != nil })
	return words, !slices.Contains(words, "-")
}

// givenWords returns the arguments of a command, and the flags that keep accepts.
func givenWords(cmd *cobra.Command, keep func(flag string) bool) []string {
	words := slices.Clone(cmd.Flags().Args())
	cmd.Flags().Visit(func(f *pflag.Flag) {
		switch list, isList := f.Value.(pflag.SliceValue); {
		case !keep(f.Name):
		case isList:
			for _, value := range list.GetSlice() {
				words = append(words, "--"+f.Name, value)
			}
		case f.NoOptDefVal != "":
			words = append(words, "--"+f.Name+"="+f.Value.String())
		default:
			words = append(words, "--"+f.Name, f.Value.String())
		}
	})
	return words
}

// nextCommand quotes the words of a command for answer.Brief.
func nextCommand(words ...string) []string {
	quoted := []string{"gangplan"}
	for _, word := range words {
		if word == "--file" {
			word = "-f"
		}
		quoted = append(quoted, launch.ShellLine([]string{word}))
	}
	return quoted
}

// nextOnSameInput returns a command that reads the scenario of cmd, or nil if none can.
func nextOnSameInput(cmd *cobra.Command, command string, more ...string) []string {
	words, repeatable := inputWords(cmd)
	if !repeatable {
		return nil
	}
	return nextCommand(slices.Concat([]string{command}, words, more)...)
}

// schedulerNames says which schedulers the built-in policies model.
var schedulerNames = map[string]string{"per-pod": "kube-scheduler", "gang": "Kueue", "gang-topology": "Kueue with topology"}

// policyLegend explains the names of the built-in policies among some choices.
func policyLegend(choices []scenario.PolicyChoice) []string {
	var parts []string
	for _, c := range choices {
		if name := schedulerNames[c.Name]; name != "" && c.Label == c.Name {
			parts = append(parts, c.Label+" is "+name)
		}
	}
	if parts == nil {
		return nil
	}
	return []string{strings.Join(parts, ", ") + "."}
}

// hasRecordedWaits reports whether backtest has something to compare with.
func hasRecordedWaits(s *scenario.Scenario) bool {
	for i := range s.Config.NumJobs() {
		if s.Config.Job(i).RecordedWait != 0 {
			return true
		}
	}
	return false
}
