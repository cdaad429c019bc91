package stuck

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
)

// The room for a job on a screen, whose headline has a mark of two columns.
const (
	passageLines = 4
	passageWidth = 78
)

// passage is the longest form of some sentences about a job that fits its room:
//
//  1. It leaves out words, in the order of obstacle.Brevity, and the job's own namespace in the names of others.
//  2. It shortens long names and the scheduler's message, and then leaves out who occupies the closest node.
//  3. It leaves out whole sentences from the end, so that no advice appears without its victims or its proviso.
//  4. It cuts what is left.
func (g Gang) passage(words func(Gang, obstacle.Brevity) []string) string {
	local := g.withoutOwnNamespace()
	for b := obstacle.Whole; b <= obstacle.OneObstacle; b++ {
		switch {
		case fits(words(g, b)...):
			return paragraph(words(g, b))
		case b >= obstacle.NoRepeats && fits(words(local, b)...):
			return paragraph(words(local, b))
		}
	}

	const shortestName, reasonPerName = 16, 5
	var sentences []string
	for _, occupants := range [][]Occupant{local.Occupants, nil} {
		local.Occupants = occupants
		for most := 64; most >= shortestName; most -= 4 {
			local.Reason = cutEnd(g.Reason, most*reasonPerName)
			sentences = lists.Map(words(local, obstacle.OneObstacle), local.nameShortener(most).Replace)
			if fits(sentences...) {
				return paragraph(sentences)
			}
		}
	}

	const stateAndCause = 2
	for len(sentences) > stateAndCause && !fits(sentences...) {
		sentences = sentences[:len(sentences)-1]
	}
	passage := paragraph(sentences)
	for most := passageLines * passageWidth; !fits(passage); most-- {
		passage = cutEnd(passage, most)
	}
	return passage
}

// fits breaks lines at spaces, as a screen does.
func fits(sentences ...string) bool {
	lines, width := 0, passageWidth
	for word := range strings.FieldsSeq(paragraph(sentences)) {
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

// withoutOwnNamespace returns a copy. The jobs that it advises to end keep their namespace.
func (g Gang) withoutOwnNamespace() Gang {
	namespace, _, _ := strings.Cut(strings.TrimPrefix(g.Name, "pod "), "/")
	local := func(name string) string {
		if pod, isOwn := strings.CutPrefix(name, "pod "+namespace+"/"); isOwn {
			return "pod " + pod
		}
		return strings.TrimPrefix(name, namespace+"/")
	}

	g.Occupants = lists.Map(g.Occupants, func(o Occupant) Occupant { return Occupant{local(o.Name), o.Holds} })
	g.Obstacles = slices.Clone(g.Obstacles)
	if g.Remedy != nil {
		g.Remedy = new(*g.Remedy)
		g.Remedy.Victims = slices.Clone(g.Remedy.Victims)
	}
	g.Rename(local)
	return g
}

// nameShortener cuts the middle out of each name with more than some characters. Similar names differ at their ends.
func (g Gang) nameShortener(most int) *strings.Replacer {
	phrases := slices.Concat([]string{g.Name, g.Service, g.Pod, g.Node, g.OldPod, g.Failure}, g.EndJobs, g.RepairNodes)
	for _, n := range slices.Concat(g.OpenNodes, g.NeedsNodes) {
		phrases = append(phrases, n.Name)
	}
	for _, o := range g.Occupants {
		phrases = append(phrases, o.Name)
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
