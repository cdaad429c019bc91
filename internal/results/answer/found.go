package answer

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
)

// inferredSettings returns a clause for each setting that only the log shows. The hint of the last has the flags that overrule them.
func inferredSettings(findings notice.Findings) (settings []Sentence) {
	const inferNothing = "--infer=false"
	var flags []string
	add := func(isShown bool, setting, flag string) {
		if isShown {
			settings = append(settings, Sentence{Text: setting})
			flags = lists.AppendNew(flags, flag)
		}
	}

	shown := inferredIn(findings)
	add(shown.Hosts != "", shown.Hosts+", on which jobs ran", "--nodes FILE")
	add(shown.PodGPUs != "", "pods of "+shown.PodGPUs+" GPUs, as jobs also ran on the smaller nodes", inferNothing)
	add(shown.Pools != "", "the pools of nodes "+shown.Pools+", from NodeList", inferNothing)
	add(shown.OwnNodes != "", "the nodes "+shown.OwnNodes+", from the queues' names and peaks", "--nodes FILE")
	add(shown.Quotas != "", "GPU quotas of "+quotasArgument(shown.EvidentQuotas()), "--quotas")
	add(shown.Victims != "", "preemption of "+shown.Victims+", about as often as in the log", inferNothing)
	add(shown.BeyondQuotas != "", shown.BeyondQuotas+" on idle GPUs, beyond the teams' quotas", inferNothing)
	add(shown.StrictOrder, "StrictFIFO, as jobs started in order", inferNothing)
	add(shown.Borrowing, "borrowing, as jobs ran above their quotas", inferNothing)
	add(shown.Packing, "packed pods, as only those fit the recorded starts", "--packing=false")
	if settings != nil {
		settings[len(settings)-1].Hint = overrulingHint(flags)
	}
	if slices.Equal(flags, []string{"--quotas"}) {
		settings[0].Short = "--quotas " + quotasArgument(shown.EvidentQuotas())
	}
	return settings
}

func overrulingHint(flags []string) string {
	if slices.Equal(flags, []string{"--quotas"}) {
		return " (state yours with --quotas)"
	}
	return " (overrule with " + strings.Join(flags, " or ") + ")"
}

// quotasArgument returns a list of quotas as --quotas takes it. One that is wider than a line gets spaces, at which it can wrap.
func quotasArgument(list string) string {
	word := text.ShellWord(list)
	if labelWidth+utf8.RuneCountInString(word+",") <= ScreenWidth {
		return word
	}

	var entries []string
	for hasMore := true; hasMore; {
		var entry string
		entry, list, hasMore = text.CutOutsideName(list, ",")
		entries = append(entries, entry)
	}
	return text.ShellWord(strings.Join(entries, ", "))
}

// assumedQuotas has a clause on the quotas that inferredSettings leaves out, if there are any.
func assumedQuotas(findings notice.Findings) []Sentence {
	if inferredIn(findings).WaitedAt == "" {
		return nil
	}
	return Plain("the other quotas are the peaks in the log, plus a share of any GPUs left")
}

func inferredIn(findings notice.Findings) notice.Inferred {
	return notice.List(findings).Only(notice.ChangeInPlace).Facts().Inferred()
}
