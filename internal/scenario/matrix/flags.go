package matrix

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
)

// ScenarioFile is the name by which the Source of a study refers to its scenario.
const ScenarioFile = "scenario.yaml"

// StudyOf makes a study of a scenario whose relative paths start at dir. Each axis is the value of a
// flag --vary: FIELD=LO..HI[:STEP], or FIELD=A,B,C with values in YAML.
func StudyOf(base *file.File, dir string, axes []string) (*Study, error) {
	var matrix []string
	for _, axis := range axes {
		path, values, ok := strings.Cut(axis, "=")
		if !ok || path == "" || values == "" {
			return nil, fmt.Errorf("--vary %q: expected FIELD=A,B,C or FIELD=LO..HI:STEP, as in demand=1,1.5", axis)
		}
		if path == NodesPath {
			values = withFilesFrom(dir, values)
		}
		if path == "outage" {
			values = quotedOutages(values)
		}
		entry := strconv.Quote(strings.TrimSpace(path)) + ": " + axisText(values)
		if _, err := file.ParseValue("--vary "+axis, entry); err != nil {
			return nil, err
		}
		matrix = append(matrix, entry)
	}
	const origin = "--vary"
	text := fmt.Sprintf("apiVersion: %s\nkind: %s\nscenario: %s\nmatrix:\n  %s\n", file.APIVersion, StudyKind, ScenarioFile, strings.Join(matrix, "\n  "))
	s := &Study{Dir: dir, Source: []byte(text)}
	doc, err := file.ParseDocument(origin, []byte(text), StudyKind, expectedStudy, s)
	if err != nil {
		return nil, err
	}
	doc.ForgetPositions()
	s.Name, s.Base = base.Name, base
	r := &studyReader{Decoder: doc.Decoder(), Study: s}
	r.read(nil)
	if err := r.Errs.Err(origin); err != nil {
		return nil, err
	}
	return s, nil
}

// outageInList matches one value of an axis of outages. Its hostlist may have commas and brackets.
var outageInList = regexp.MustCompile(`^\s*(null|none|[^@"']+@[^,]*)\s*(,|$)`)

// quotedOutages keeps YAML from taking the hostlists among some outages apart.
func quotedOutages(values string) string {
	var quoted []string
	for rest := values; rest != ""; {
		match := outageInList.FindStringSubmatch(rest)
		if match == nil { // the user has quoted them, or the scenario will name the mistake
			return values
		}
		rest = rest[len(match[0]):]

		outage := match[1]
		if strings.ContainsAny(outage, ",[") {
			outage = strconv.Quote(outage)
		}
		quoted = append(quoted, outage)
	}
	return strings.Join(quoted, ",")
}

// axisText writes the values of --vary as a study does.
func axisText(values string) string {
	from, rest, isRange := strings.Cut(values, "..")
	to, step, hasStep := strings.Cut(rest, ":")
	if isRange && hasStep && !strings.ContainsAny(values, ",{[") {
		return fmt.Sprintf("{from: %s, to: %s, step: %s}", from, to, step)
	}
	return "[" + strings.ReplaceAll(values, "\n", " ") + "]"
}

// PolicyAxis returns the axis for the values of a flag --policy. As in a run, "all" stands for the scenario's
// policies and every other registered one.
func PolicyAxis(base *file.File, chosen []string) string {
	own := policyLabels(base)
	if at := slices.Index(chosen, "all"); at >= 0 && !slices.Contains(own, "all") {
		isOther := func(name string) bool {
			return !slices.ContainsFunc(base.Policies, func(p file.Policy) bool { return file.PolicyName(p.Name) == name })
		}
		chosen = slices.Concat(chosen[:at], own, lists.Filter(policies.Names(), isOther), chosen[at+1:])
	}
	withoutAlias := func(name string) string {
		if slices.Contains(own, name) {
			return name
		}
		return file.PolicyName(name)
	}
	distinct := lists.Map(lists.GroupBy(chosen, withoutAlias), func(same []string) string { return same[0] })
	return file.PolicyPath + "=" + strings.Join(distinct, ",")
}
