package runner

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file keeps a setting that no run uses from passing for a tie.

// checkAxesAreUsed refuses an axis that sets only parameters of policies which no cell runs.
func (p *Plan) checkAxesAreUsed() error {
	// An axis that sets a parameter appends its policy to the list, after those that cells choose from.
	perCell := 1
	policyAxis := slices.IndexFunc(p.Axes, func(a sweep.Axis) bool { return a.Sets(sweep.PolicyPath) })
	if policyAxis >= 0 {
		perCell = len(p.Axes[policyAxis].Values)
	}
	var labels, running []string
	for _, v := range p.variants {
		for i, c := range v.policies[:min(perCell, len(v.policies))] {
			labels = append(labels, c.Label)
			running = append(running, c.Label, c.Name, strconv.Itoa(i))
		}
	}

	isUsed := func(path string) bool {
		name := policyOf(path)
		_, notIndex := strconv.Atoi(name)
		mayMove := policyAxis >= 0 && notIndex == nil // that axis replaces the list
		return name == "" || mayMove || slices.Contains(running, name) || slices.Contains(running, file.PolicyName(name))
	}
	for _, a := range p.Axes {
		if len(a.Values) < 2 || len(a.Paths) == 0 || slices.ContainsFunc(a.Paths, isUsed) {
			continue
		}
		name := policyOf(a.Paths[0])
		if i, err := strconv.Atoi(name); err == nil && i < len(p.variants[0].policies) {
			name = p.variants[0].policies[i].Label
		}
		return fmt.Errorf("no run would use %s, because the sweep runs %s: add --vary policy=%s or, in a study, that value to the axis policy",
			a.Paths[0], text.List(lists.Distinct(labels)), name)
	}
	return nil
}

// policyOf returns the name or position of the policy whose parameter a path sets, or "".
func policyOf(path string) string {
	rest, isPolicy := strings.CutPrefix(path, "policies[")
	if !isPolicy {
		return ""
	}
	name, _, _ := strings.Cut(rest, "]")
	return name
}
