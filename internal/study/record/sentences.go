package record

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/scenario"
)

// Opening returns the first words of a sentence on a match, such as "Poor match".
func (m Match) Opening() string {
	return map[Match]string{Good: "Good match", Fair: "Fair match", Poor: "Poor match"}[m]
}

// worst returns the compared statistic that the simulation misses by most.
func (r *Record) worst() string {
	scored := r.Compared()
	worst := scored[0]
	for _, statistic := range scored {
		if Error([]Pair{r.Pair(statistic)}) > Error([]Pair{r.Pair(worst)}) {
			worst = statistic
		}
	}
	return worst
}

// UnderstatesWaits reports whether the match is poor because real waits were longer.
func (r *Record) UnderstatesWaits() bool { return r.Match == Poor && r.Pair(r.worst()).TooShort() }

// Sentence states the match, with the figure that differs most.
func (r *Record) Sentence() string {
	statistic := r.worst()
	p := r.Pair(statistic)
	return fmt.Sprintf("%s with the record: simulated waits are off by a factor of %.2f. On %s the %s wait was %s, and is %s in the simulation.",
		r.Match.Opening(), r.Error, text.Count(r.Nodes, "node"), statistic, tableprint.Duration(p.Recorded), tableprint.Duration(p.Predicted))
}

// Cause says why real waits may have been longer than the simulated ones.
func (r *Record) Cause() string {
	if len(r.causes) == 0 {
		return "The log does not show the cause: it may be holds, dependencies, limits or outages."
	}
	return "A likely cause is " + strings.Join(r.causes, "; another is ") + "."
}

// causesOf names what a log shows to have held jobs back, unless the scenario has it.
func causesOf(s *scenario.Scenario) (causes []string) {
	if use := UseOf(s); len(use.Outages) > 0 && s.Config.Failures == nil {
		causes = append(causes, fmt.Sprintf("%s of %s in all, in which jobs waited on a nearly idle cluster",
			text.Count(len(use.Outages), "outage"), tableprint.Duration(use.OutageSeconds())))
	}
	if gpus := UserLimit(s); gpus > 0 {
		causes = append(causes, fmt.Sprintf("a limit of %g GPUs for each user", gpus))
	}
	return causes
}
