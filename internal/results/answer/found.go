package answer

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
)

// inferredSettings returns a clause for each setting that only the log shows. The hint of the last has the flags that overrule them.
func inferredSettings(findings notice.Findings) (settings []Sentence) {
	const inferNothing, ofUsers = "--infer=false", "--quotas 'user:*=GPUS'"
	subjects := map[string]string{"--nodes FILE": "Nodes", "--quotas": "Quotas", ofUsers: "Limits", inferNothing: "Scheduler", "--packing=false": "Scheduler"}
	var flags []string
	add := func(isShown bool, flag, format string, args ...any) {
		if isShown {
			settings = append(settings, Sentence{Text: fmt.Sprintf(format, args...), subject: subjects[flag]})
			flags = lists.AppendNew(flags, flag)
		}
	}

	shown := inferredIn(findings)
	quotas := entriesOf(shown.EvidentQuotas())
	add(shown.Hosts != "", "--nodes FILE", "the cluster seems to have %s, since the logged jobs ran on those", shown.Hosts)
	add(shown.PodGPUs != "", inferNothing, "jobs seem to have pods of %s GPUs, since they also ran on the smaller nodes", shown.PodGPUs)
	add(shown.Pools != "", inferNothing, "the log's NodeList shows that jobs keep to these pools of nodes: %s", text.List(entriesOf(shown.Pools)))
	add(shown.OwnNodes != "", "--nodes FILE", "the queues' names and peak use suggest these numbers of nodes: %s", text.List(entriesOf(shown.OwnNodes)))
	add(len(quotas) == 1, "--quotas", "one team's GPU quota seems to be %s", text.List(quotas))
	add(len(quotas) > 1, "--quotas", "the teams' GPU quotas seem to be %s", text.List(quotas))
	add(shown.Lowered != "", "--quotas", "%s", shown.Lowered)
	add(shown.QuotaSum != "", "--quotas", "all inferred quotas add up to %s", shown.QuotaSum)
	limit, exceptions := shown.UserLimit()
	add(limit != "" && exceptions == 0, ofUsers, "each user seems to have a limit of %s GPUs", limit)
	add(exceptions > 0, ofUsers, "each user seems to have a limit of %s GPUs, apart from %s who had more", limit, text.Count(exceptions, "user"))
	add(shown.UserJobs != "", ofUsers, "a limit of %s running jobs for each user fits the log as well. If your site has that limit, change it by the same factor", shown.UserJobs)
	add(shown.Victims != "", inferNothing, "the scheduler seems to preempt the jobs of %s", shown.Victims)
	add(shown.BeyondQuotas != "", inferNothing, "the jobs of %s seem to run on idle GPUs, outside the teams' quotas", shown.BeyondQuotas)
	add(shown.StrictOrder, inferNothing, "the queues seem to use StrictFIFO, since the logged jobs started in order")
	add(shown.FairShare, inferNothing, "Slurm seems to use fair share, since jobs passed those of other users. The replay gives all teams equal shares")
	add(shown.Borrowing, inferNothing, "the teams seem to borrow each other's idle quota, since they ran above their own")
	add(shown.Packing, "--packing=false", "the scheduler seems to pack pods onto the fullest nodes, since only that fits the logged start times")

	switch len(settings) {
	case 0:
	case 1:
		settings[0].Hint = ". If that is wrong, give " + flags[0]
	default:
		settings[len(settings)-1].Hint = ". If any of this is wrong, give " + text.Alternatives(flags)
	}
	return settings
}

// entriesOf divides the value of a flag such as --quotas at its commas.
func entriesOf(list string) (entries []string) {
	for hasMore := list != ""; hasMore; {
		var entry string
		entry, list, hasMore = text.CutOutsideName(list, ",")
		entries = append(entries, entry)
	}
	return entries
}

// assumedQuotas has a clause on the quotas that inferredSettings leaves out, if there are any.
func assumedQuotas(findings notice.Findings) []Sentence {
	if inferredIn(findings).WaitedAt == "" {
		return nil
	}
	return Plain("each other team has its peak use in the log as its quota, plus a share of any GPUs that are left")
}

func inferredIn(findings notice.Findings) notice.Inferred {
	return notice.List(findings).Only(notice.ChangeInPlace).Facts().Inferred()
}
