package slurm

import (
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// knownStates are the states and flags of a node up to Slurm 26.11, also in the short forms of sinfo.
var knownStates = setOf("alloc allocated block blocked boot canc_r cancel_reboot cloud comp completing deg degraded down drain drained draining drng " +
	"dynamic dynamic_future dynamic_norm error ext external fail failg failing futr future idle inval invalid invalid_reg maint " +
	"maintenance mix mixed no_respond not_responding npc perfctrs planned plnd pow_dn pow_up power power_down power_up powered_dn " +
	"powered_down powering_down powering_up powring_dn reboot reboot_issued reboot_requested reserved resm resume resv undrain unk unknown")

var stateWord = regexp.MustCompile(`\w+`)

// State returns the states and flags that the files give for a node, in upper case.
func (n *Node) State() string { return strings.ToUpper(n.state) }

func (n *Node) unknownStates() []string {
	return lists.Filter(stateWord.FindAllString(n.State(), -1), func(word string) bool { return !knownStates[strings.ToLower(word)] })
}

var sinfoCell = regexp.MustCompile(`[^\s|,;]+`)

// IsSinfoWithoutHeader reports whether each line at the start of a text has a name beside a node's state or its Gres.
func IsSinfoWithoutHeader(head []byte) bool {
	isOfNode := func(cell string) bool {
		return knownStates[strings.TrimRight(cell, "*~#!%$@^+-")] || strings.HasPrefix(cell, "gpu:") || cell == "(null)"
	}
	lines := strings.Split(strings.TrimSpace(string(head)), "\n")
	for _, line := range lines[:max(1, len(lines)-1)] { // the last may be cut
		row := sinfoCell.FindAllString(line, -1)
		isYAML := strings.Contains(line, ": ")
		if isYAML || len(row) < 2 || lists.Filter(row, isOfNode) == nil {
			return false
		}
	}
	return true
}
