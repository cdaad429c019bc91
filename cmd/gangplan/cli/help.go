package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// flagGroups has the headings of a command's help. Within each, the flags that a newcomer needs come first.
var flagGroups = []struct{ title, flags string }{
	{"The question", `before after policy vary target steps set job at worst top kind x y by where growth through against data headroom forbid
		require protect update scenario threshold threshold-time from to since tenant filter sample load mix jobs suite workload
		across level replays runs seed seeds share confidence all strict accept-load allow-unmodelled allow-never-fits allow-overload`},
	{"The cluster", `nodes file trace manifests quotas packing price cost-per-gpu-hour recorded infer scheduler release queue slurm
		context kubeconfig kubectl kueue kueue-namespace levels gpus nics profile prometheus token-file header ca-file gpu-resource`},
	{theOutput, `output out report metric plots title size list show trade decisions anonymize github junit summary verbose
		exit-zero write-scenarios`},
	{"Reading the log", `columns format encoding timezone date-order decimal sheet gpu-jobs-only skip-bad-rows accept-gaps duration arrivals
		arrivals-only`},
}

const theOutput = "The output"

// groupFlags makes every command's help list its flags by flagGroups. The limits, which all commands take, have a topic of their own.
func groupFlags(root *cobra.Command) {
	usage := root.UsageTemplate()
	flagsBegin := strings.Index(usage, "{{if .HasAvailableLocalFlags}}")
	flagsEnd := strings.Index(usage, "{{if .HasHelpSubCommands}}")
	root.SetUsageTemplate(usage[:flagsBegin] + "\n{{flagsHelp . | trimTrailingWhitespaces}}" + usage[flagsEnd:])
	root.SetHelpFunc(writeHelp)
}

// newLimitsTopic returns the page of `gangplan help limits`. root must have its flags.
func newLimitsTopic(root *cobra.Command) *cobra.Command {
	flags := lists.Map(limitFlags(), root.PersistentFlags().Lookup)
	section := flagSection("Limits on the size of inputs, which every command accepts", flags)
	return &cobra.Command{Use: "limits", Short: "The limits on the size of inputs", Long: strings.TrimSpace(section)}
}

func limitFlags() []string {
	names := lists.Map(limits.All(), func(l *limits.Limit) string { return l.Flag })
	slices.Sort(names)
	return names
}

func init() { cobra.AddTemplateFunc("flagsHelp", flagsHelp) }

func flagsHelp(cmd *cobra.Command) string {
	rest := visibleFlags(cmd.LocalFlags())
	take := func(names []string) (taken []*pflag.Flag) {
		for _, name := range names {
			if at := slices.IndexFunc(rest, func(flag *pflag.Flag) bool { return flag.Name == name }); at >= 0 {
				taken = append(taken, rest[at])
				rest = slices.Delete(rest, at, at+1)
			}
		}
		return taken
	}

	var help strings.Builder
	readsLogs := cmd.Flags().Lookup("columns") != nil
	for _, group := range flagGroups {
		names := strings.Fields(group.flags)
		if group.title == theOutput && !readsLogs { // --format is then that of a picture
			names = append(names, "format")
		}
		help.WriteString(flagSection(group.title, take(names)))
	}

	take(limitFlags())
	help.WriteString(flagSection("Other flags", rest))
	return help.String()
}

func visibleFlags(flags *pflag.FlagSet) (visible []*pflag.Flag) {
	flags.VisitAll(func(flag *pflag.Flag) {
		if !flag.Hidden {
			visible = append(visible, flag)
		}
	})
	return visible
}

// flagSection lists some flags in their order. It is "" without any.
func flagSection(title string, flags []*pflag.Flag) string {
	if len(flags) == 0 {
		return ""
	}

	section := pflag.NewFlagSet(title, pflag.ContinueOnError)
	section.SortFlags = false
	for _, flag := range flags {
		shown := *flag
		if flag.Value.Type() == "bool" { // pflag adds [=true|false] to a value that has the method IsBoolFlag
			shown.Value = struct{ pflag.Value }{flag.Value}
		}
		section.AddFlag(&shown)
	}
	return "\n" + title + ":\n" + section.FlagUsagesWrapped(answer.ScreenWidth)
}
