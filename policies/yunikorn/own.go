package yunikorn

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// The functions in this file read a job's own settings from its pod labels. An invalid value
// counts as none, and invalidLabels reports it.

// ownLabel returns a setting of the whole application, which any of its PodSets may give.
func ownLabel(j *workloads.Job, key string) (value string) {
	for i := range max(1, len(j.PodSets)) {
		value = cmp.Or(value, podsets.Label(j, i, key))
	}
	return value
}

// isHard reports whether a job fails at its placeholder timeout.
func (c *config) isHard(j *workloads.Job) bool {
	own := ownLabel(j, podsets.GangStyleLabel)
	return own == "Hard" || own != "Soft" && c.style == "Hard"
}

// timeoutOf returns a job's placeholder timeout in ns.
func (c *config) timeoutOf(j *workloads.Job) int64 {
	own := ownLabel(j, podsets.GangTimeoutLabel)
	if own == "" {
		return c.timeout
	}
	timeout, err := parsePositive(own)
	if err != nil {
		return c.timeout
	}
	return timeout
}

// ownPlaceholders returns the size of the task group of a job's i-th PodSet, if the job gives it.
func ownPlaceholders(j *workloads.Job, i int) (n int32, given bool) {
	own := podsets.Label(j, i, podsets.PlaceholdersLabel)
	if own == "" {
		return 0, false
	}
	count, err := strconv.ParseUint(own, 10, 31)
	return int32(count), err == nil
}

// invalidLabels names the labels whose values have no effect.
func invalidLabels(cfg *sim.Config) (names []string) {
	for j := range cfg.DistinctTemplates() {
		for i := range max(1, len(j.PodSets)) {
			check := func(key, expected string, valid func(value string) bool) {
				value := podsets.Label(j, i, key)
				if value == "" || valid(value) {
					return
				}
				names = lists.AppendNew(names, fmt.Sprintf("the label %s: %q (expected %s)", key, value, expected))
			}
			check(podsets.GangStyleLabel, "Soft or Hard", func(v string) bool { return v == "Soft" || v == "Hard" })
			check(podsets.GangTimeoutLabel, "a duration above 0s", func(v string) bool {
				_, err := parsePositive(v)
				return err == nil
			})
			check(podsets.PlaceholdersLabel, "a number of pods", func(string) bool {
				_, given := ownPlaceholders(j, i)
				return given
			})
		}
	}
	return names
}
