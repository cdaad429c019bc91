package cli

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// This file fits the help to the width of a brief, whatever the line breaks of its source.

// writeHelp writes the question that a command answers, its description, and its usage.
func writeHelp(cmd *cobra.Command, _ []string) {
	blocks := []string{cmd.Short, joinedLines(cmd.Long)}
	if cmd.IsAdditionalHelpTopicCommand() {
		blocks = []string{cmd.Long}
	} else {
		blocks = append(blocks, cmd.UsageString())
	}

	for i, block := range blocks {
		if i > 0 && block != "" {
			fmt.Fprintln(cmd.OutOrStdout())
		}
		for line := range strings.Lines(block) {
			fmt.Fprintln(cmd.OutOrStdout(), strings.Join(fitted(strings.TrimSuffix(line, "\n")), "\n"))
		}
	}
}

// breakInProse is the end of a line that is followed by more of its paragraph. An indented line is an entry of a list, or a command.
var breakInProse = regexp.MustCompile(`(?m)^(\S.*)\n(\S)`)

// joinedLines puts each paragraph of a description on one line.
func joinedLines(description string) string {
	for breakInProse.MatchString(description) {
		description = breakInProse.ReplaceAllString(description, "$1 $2")
	}
	return description
}

var (
	commandInHelp = regexp.MustCompile(`^  (gangplan|kubectl) `)
	commandWord   = regexp.MustCompile(`(-\S+ |> )?('[^']*'|\S)+`) // with any flag or > before it, and with the blanks in its quotes
	entryName     = regexp.MustCompile(`^  \S+ +`)
)

// fitted breaks a line that is too long. A command can still be pasted, and the text of an entry keeps to its column.
func fitted(line string) []string {
	switch name := entryName.FindString(line); {
	case tableprint.CellWidth(line) <= answer.ScreenWidth:
		return []string{line}
	case commandInHelp.MatchString(line):
		return answer.CommandLines("  ", commandWord.FindAllString(line, -1))
	default:
		return tableprint.Hang(name, strings.Repeat(" ", len(name)), line[len(name):], answer.ScreenWidth)
	}
}
