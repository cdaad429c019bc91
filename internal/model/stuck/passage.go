package stuck

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
)

// The room for a wait on a screen, whose headline has a mark of two columns.
const (
	passageLines = 4
	passageWidth = 78
)

// passage is the longest form of the paragraph that fits its room:
//
//  1. It leaves out words, in the order of obstacle.Brevity, and the job's own namespace in the names of others.
//  2. It shortens long names, and the scheduler's message.
//  3. It leaves out the remedy, which must not appear without its victims, and at last cuts what is left.
//
// A stuck gang without an obstacle stays whole, since each of its sentences names something to act on.
func (g Gang) passage() string {
	if g.GPUs > 0 && g.Obstacles == nil {
		return g.String()
	}

	local := g
	local.Answer = g.withoutOwnNamespace()
	for b := obstacle.Whole; b <= obstacle.OneObstacle; b++ {
		switch {
		case fits(g.paragraph(b)):
			return g.paragraph(b)
		case b >= obstacle.NoRepeats && fits(local.paragraph(b)):
			return local.paragraph(b)
		}
	}
	return local.withShortNames()
}

func (g Gang) withShortNames() (passage string) {
	const shortestName, reasonPerName = 16, 5
	var names *strings.Replacer
	for most := 64; most >= shortestName; most -= 4 {
		g.Reason = cutEnd(g.Reason, most*reasonPerName)
		names = g.nameShortener(most)
		passage = names.Replace(g.paragraph(obstacle.OneObstacle))
		if fits(passage) {
			return passage
		}
	}

	if g.Remedy != nil {
		sentences := g.Shortened(obstacle.OneObstacle)
		passage = names.Replace(g.state(obstacle.OneObstacle) + " " + strings.Join(sentences[:len(sentences)-1], " "))
	}
	for most := passageLines * passageWidth; !fits(passage); most-- {
		passage = cutEnd(passage, most)
	}
	return passage
}

// fits breaks lines at spaces, as a screen does.
func fits(passage string) bool {
	lines, width := 0, passageWidth
	for word := range strings.FieldsSeq(passage) {
		n := utf8.RuneCountInString(word)
		width += 1 + n
		if width > passageWidth {
			lines, width = lines+1, n
		}
		if n > passageWidth || lines > passageLines {
			return false
		}
	}
	return true
}

// withoutOwnNamespace returns a copy of the answer.
func (g Gang) withoutOwnNamespace() obstacle.Answer {
	a := g.Answer
	a.Obstacles = slices.Clone(a.Obstacles)
	if a.Remedy != nil {
		a.Remedy = new(*a.Remedy)
		a.Remedy.Victims = slices.Clone(a.Remedy.Victims)
	}
	namespace, _, _ := strings.Cut(strings.TrimPrefix(g.Name, "pod "), "/")
	a.Rename(func(name string) string { return strings.TrimPrefix(name, namespace+"/") })
	return a
}

// nameShortener cuts the middle out of each name with more than some characters. Similar names differ at their ends.
func (g Gang) nameShortener(most int) *strings.Replacer {
	phrases := slices.Concat([]string{g.Name, g.Service, g.Pod, g.Node, g.OldPod}, g.EndJobs, g.RepairNodes)
	for _, n := range slices.Concat(g.OpenNodes, g.NeedsNodes) {
		phrases = append(phrases, n.Name)
	}
	if g.Shortage != nil {
		phrases = append(phrases, g.Shortage.Node)
	}
	for _, o := range g.Obstacles {
		phrases = append(phrases, o.Object, o.Holder, cmp.Or(o.Limit, &obstacle.Limit{}).Flavor)
	}
	if g.Remedy != nil {
		phrases = append(phrases, cmp.Or(g.Remedy.Unless, &obstacle.Obstacle{}).Object)
		phrases = append(phrases, lists.Map(g.Remedy.Changes, func(c *obstacle.Change) string { return c.Object })...)
		phrases = append(phrases, lists.Map(g.Remedy.Victims, func(v obstacle.Victim) string { return v.Job })...)
	}

	names := strings.Fields(strings.Join(phrases, " "))
	slices.SortFunc(names, func(a, b string) int { return len(b) - len(a) }) // one name may begin with another
	var pairs []string
	for _, name := range names {
		if runes := []rune(name); len(runes) > most {
			start := most / 3
			end := most - start - len(ellipsis)
			pairs = append(pairs, name, string(runes[:start])+ellipsis+string(runes[len(runes)-end:]))
		}
	}
	return strings.NewReplacer(pairs...)
}

const ellipsis = "..."

// cutEnd leaves at most some characters.
func cutEnd(s string, most int) string {
	runes := []rune(s)
	if len(runes) <= most {
		return s
	}
	return string(runes[:most-len(ellipsis)]) + ellipsis
}
