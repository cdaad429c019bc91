package coverage

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// Lines returns the stored form, which stands above the header of a log. It is empty for the zero value.
func (c Coverage) Lines() string {
	var b strings.Builder
	if !c.From.IsZero() {
		fmt.Fprintf(&b, "# gangplan covers: %s to %s\n", stamp(c.From), stamp(c.To))
	}
	if c.CompleteFrom > 0 {
		fmt.Fprintf(&b, "%s%s\n", completeFrom, c.CompleteFrom)
	}
	if c.Pending > 0 {
		fmt.Fprintf(&b, "%s%d\n", pendingJobs, c.Pending)
	}
	for _, h := range c.Holes {
		// A quote or a line break would make a reader of CSV take further lines for this one.
		words := strings.FieldsFunc(strings.ReplaceAll(h.Detail, `"`, "'"), unicode.IsControl)
		fmt.Fprintf(&b, "# gangplan lacks %s: %s\n", h.Lacks, strings.Join(words, " "))
	}
	return b.String()
}

// Column holds the Cell in the first row of a log that cannot have lines above its header.
const Column = "gangplan_coverage"

const (
	lineStart    = "# gangplan "
	completeFrom = lineStart + "complete from: "
	pendingJobs  = lineStart + "pending jobs: "
)

// Cell returns the Lines as one line.
func (c Coverage) Cell() string { return strings.TrimSpace(strings.ReplaceAll(c.Lines(), "\n", " ")) }

// CellLines returns the lines of a Cell, for Parse.
func CellLines(cell string) []string {
	if cell == "" {
		return nil
	}
	return strings.Split(strings.ReplaceAll(cell, " "+lineStart, "\n"+lineStart), "\n")
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }

var (
	periodLine = regexp.MustCompile(`^# gangplan covers: (\S+) to (\S+)$`)
	holeLine   = regexp.MustCompile(`^# gangplan lacks ([a-z-]+): (\PC+)$`)
)

// Parse reads what Lines has written, without the line breaks. Logs that were joined have several periods,
// which become one with a hole for each gap.
func Parse(lines []string) (c Coverage, err error) {
	var periods []Coverage
	for _, line := range lines {
		hole := holeLine.FindStringSubmatch(line)
		if hole != nil && slices.Contains(Kinds, Kind(hole[1])) {
			c.Add(Hole{Kind(hole[1]), hole[2]})
			continue
		}
		value, isStart := strings.CutPrefix(line, completeFrom)
		start, badStart := time.ParseDuration(value)
		if isStart && badStart == nil && start >= 0 {
			c.CompleteFrom = max(c.CompleteFrom, start)
			continue
		}
		value, isCount := strings.CutPrefix(line, pendingJobs)
		pending, badCount := strconv.Atoi(value)
		if isCount && badCount == nil && pending >= 0 {
			c.Pending = max(c.Pending, pending)
			continue
		}
		period, ok := parsePeriod(line)
		if !ok {
			return Coverage{}, fmt.Errorf("%.80q does not say what the log covers: restore the line as gangplan wrote it, or delete it", line)
		}
		periods = append(periods, period)
	}

	slices.SortStableFunc(periods, func(a, b Coverage) int { return a.From.Compare(b.From) })
	for i, p := range periods {
		if i == 0 {
			c.From = p.From
		} else if p.From.After(c.To) {
			c.Add(Hole{Period, fmt.Sprintf("the jobs from %s to %s, which none of the joined logs covers", stamp(c.To), stamp(p.From))})
		}
		if p.To.After(c.To) {
			c.To = p.To
		}
	}
	return c, nil
}

func parsePeriod(line string) (c Coverage, ok bool) {
	m := periodLine.FindStringSubmatch(line)
	if m == nil {
		return c, false
	}
	from, badFrom := time.Parse(time.RFC3339, m[1])
	to, badTo := time.Parse(time.RFC3339, m[2])
	const firstYear, lastYear = 1970, 2200 // within the range of UnixNano
	inRange := from.Year() >= firstYear && to.Year() <= lastYear
	return Coverage{From: from, To: to}, badFrom == nil && badTo == nil && inRange && !to.Before(from)
}
