package answer

import (
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
)

// foundLine names the settings that only the log shows, and the flags that overrule them. A page names no flags.
func foundLine(findings notice.Findings, medium Medium) string {
	const inferNothing = "--infer=false"
	var settings, flags []string
	add := func(isShown bool, setting, flag string) {
		if isShown {
			settings = append(settings, setting)
			flags = lists.AppendNew(flags, flag)
		}
	}

	shown := notice.ParseInferred(notice.List(findings).Only(notice.ChangeInPlace).Strings())
	add(shown.Pools != "", "the pools of nodes "+shown.Pools+", from NodeList", inferNothing)
	add(shown.OwnNodes != "", "the nodes "+shown.OwnNodes+", from the queues' names and peaks", "--nodes FILE")
	add(shown.Quotas != "", "the quotas "+text.ShellWord(shown.Quotas)+", at which jobs waited", "--quotas")
	add(shown.StrictOrder, "StrictFIFO, as jobs started in order", inferNothing)
	add(shown.Borrowing, "borrowing, as jobs ran above their quotas", inferNothing)
	add(shown.Packing, "packed pods, as only those fit the recorded starts", "--packing=false")

	line := strings.Join(settings, "; ")
	if line == "" || medium == Page {
		return line
	}
	return line + " (overrule with " + strings.Join(flags, " or ") + ")"
}
