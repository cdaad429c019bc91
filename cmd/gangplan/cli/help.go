package cli

import "github.com/spf13/cobra"

// addGroup adds the commands of one task, which the help lists under its name.
func addGroup(root *cobra.Command, task string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: task, Title: task + ":"})
	for _, cmd := range commands {
		cmd.GroupID = task
		root.AddCommand(cmd)
	}
}

// strictHelp makes `help nosuch` an error, as `nosuch` is.
func strictHelp(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	for _, help := range root.Commands() {
		if help.Name() != "help" {
			continue
		}
		help.Run = nil
		help.RunE = func(_ *cobra.Command, args []string) error {
			on, rest, _ := root.Find(args)
			if len(rest) > 0 {
				return unknownCommand(on, rest[0])
			}
			on.InitDefaultHelpFlag()
			return on.Help()
		}
	}
}
