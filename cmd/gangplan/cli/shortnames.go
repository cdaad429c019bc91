package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

const setUsage = "change the scenario with a short name or a path, as in demand=1.3 or uplinks=8:1; may be repeated"

// fieldsFlag is a repeated flag of the form FIELD=VALUES. A command reads it with the paths in place of short names, and
// repeats it as it was typed.
type fieldsFlag struct {
	typed     []string
	withPaths *[]string
}

func fieldsVar(flags *pflag.FlagSet, withPaths *[]string, name, usage string) {
	flags.Var(&fieldsFlag{withPaths: withPaths}, name, usage)
}

// Set implements pflag.Value.
func (f *fieldsFlag) Set(argument string) error {
	f.typed = append(f.typed, argument)
	*f.withPaths = append(*f.withPaths, file.SpellOut(argument))
	return nil
}

// String implements pflag.Value.
func (f *fieldsFlag) String() string { return strings.Join(f.typed, " ") }

// Type implements pflag.Value.
func (f *fieldsFlag) Type() string { return "FIELD=VALUE" }

// GetSlice returns the arguments as they were typed.
func (f *fieldsFlag) GetSlice() []string { return f.typed }

// variedAxes returns the arguments of --vary with their paths, or nil if the command lacks that flag.
func variedAxes(cmd *cobra.Command) []string {
	flag := cmd.Flags().Lookup("vary")
	if flag == nil {
		return nil
	}
	return *flag.Value.(*fieldsFlag).withPaths
}

// shortNamesHelp has an example of each short name.
func shortNamesHelp() string {
	var help strings.Builder
	for _, short := range file.ShortNames {
		fmt.Fprintf(&help, "  %-22s %s\n", short.Name+"="+short.Values, short.Meaning)
	}
	return help.String()
}
