package slurm

import (
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/stuck"
)

const completing = "is still completing a job"

// closedStates words the states in which a node takes no job. One that is powered down does, since Slurm starts it.
// The first match counts.
var closedStates = []struct {
	pattern  *regexp.Regexp
	words    string
	isOutage bool // it does not end by itself
}{
	{regexp.MustCompile(`\bDOWN`), "is down", true},
	{regexp.MustCompile(`DRAIN|DRNG`), "is drained", true},
	{regexp.MustCompile(`FAIL`), "is failing", true},
	{regexp.MustCompile(`INVAL`), "is registered with invalid resources", true},
	{regexp.MustCompile(`COMPLETING`), completing, false},
	{regexp.MustCompile(`REBOOT_ISSUED`), "is rebooting", false},
	{regexp.MustCompile(`BLOCKED`), "is blocked by a job with --exclusive=topo", false},
	{regexp.MustCompile(`POWERING_DOWN`), "is powering down", false},
	{regexp.MustCompile(`POWER`), "", false}, // it is off or booting, and so need not respond
	{regexp.MustCompile(`NOT_RESPONDING|\*`), "is not responding", true},
}

// closedBecause returns "" for a node that takes jobs.
func closedBecause(state, reason string) (words string, isOutage bool) {
	const longestReason = 80
	for _, closed := range closedStates {
		if !closed.pattern.MatchString(state) {
			continue
		}
		if reason == "" || closed.words == "" {
			return closed.words, closed.isOutage
		}
		letters := []rune(reason)
		return closed.words + ` for "` + string(letters[:min(longestReason, len(letters))]) + `"`, closed.isOutage
	}
	return "", false
}

// shownEntries returns the nodes that scontrol has shown, by name.
func shownEntries(rules *slurm.Rules) map[string]slurm.Entry {
	entries := map[string]slurm.Entry{}
	for _, e := range rules.Nodes {
		if get(e, "CPUAlloc") != "" {
			entries[get(e, "NodeName")] = e
		}
	}
	return entries
}

// outOfService returns the GPU nodes that take no job until somebody acts.
func (s *Files) outOfService() (nodes []stuck.ClosedNode) {
	entries := shownEntries(&s.rules)
	for _, n := range s.Nodes {
		state, reason := n.State(), ""
		if e, isShown := entries[n.Name]; isShown {
			state, reason = get(e, "State"), get(e, "Reason")
		}
		if words, isOutage := closedBecause(state, reason); isOutage && n.GPUs > 0 {
			nodes = append(nodes, stuck.ClosedNode{Name: n.Name, Reason: words})
		}
	}
	return nodes
}

// nameCompletingJobs adds to the state of a completing node the job that squeue shows there.
func (s *Files) nameCompletingJobs(nodes []stuck.Node) {
	jobOn := map[string]string{}
	for _, e := range s.queue {
		if get(e, "STATE") != "COMPLETING" {
			continue
		}
		hosts, _ := slurm.Hosts(get(e, "NODELIST")) // without them, the job stays unnamed
		for _, host := range hosts {
			jobOn[host] = get(e, "JOBID")
		}
	}
	for i, n := range nodes {
		if n.Closed == completing && jobOn[n.Name] != "" {
			nodes[i].Closed = strings.TrimSuffix(completing, "a job") + "job " + jobOn[n.Name]
		}
	}
}
