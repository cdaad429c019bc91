package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
)

const commandsIntroduction = `This page has the help of every command, as 'gangplan help COMMAND' prints it. [How it works](../how-it-works.md) says which
command to begin with, and [Output](output.md) has the formats and the exit codes. 'gangplan completion --help' says how to install
completion for your shell.

|Command|Question|
|---|---|
`

// TestCommandReference writes the page of commands from their help, and checks that the help leaves out no flag.
func TestCommandReference(t *testing.T) {
	var contents, helps strings.Builder
	for _, cmd := range commandsBelow(newRoot()) {
		path := cmd.CommandPath()
		name := strings.TrimPrefix(path, "gangplan ")
		help, _ := gangplan(t, exitOK, append([]string{"help"}, strings.Fields(name)...)...)
		for _, flag := range visibleFlags(cmd.LocalFlags()) {
			if !strings.Contains(help, "--"+flag.Name) {
				t.Errorf("the help of %s lacks --%s", path, flag.Name)
			}
		}

		fmt.Fprintf(&contents, "|[`%s`](#%s)|%s|\n", name, strings.ReplaceAll(name, " ", "-"), escapeMarkdown(cmd.Short))
		level := strings.Repeat("#", len(strings.Fields(path)))
		fmt.Fprintf(&helps, "\n%s %s\n\n```text\n%s\n```\n", level, name, trimRight(strings.TrimSpace(help)))
	}

	introduction := strings.ReplaceAll(commandsIntroduction, "'", "`")
	page := "# Commands\n\n" + generatedNote + "\n" + introduction + contents.String() + helps.String()
	reporttest.GoldenFile(t, "../../../docs/reference/commands.md", page)
}

// commandsBelow returns the visible commands and help topics under a command, each followed by its own subcommands.
func commandsBelow(parent *cobra.Command) (commands []*cobra.Command) {
	for _, cmd := range parent.Commands() {
		if cmd.Hidden || cmd.Deprecated != "" {
			continue
		}
		commands = append(commands, cmd)
		commands = append(commands, commandsBelow(cmd)...)
	}
	return commands
}
