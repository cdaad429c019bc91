package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
)

// noteOnOrderedTies names the policies without the parameter ties, if another policy draws its ties. The order of the nodes
// follows the racks, so the former keep a job's pods closer together without any setting for topology.
func (s *Scenario) noteOnOrderedTies() notice.List {
	drawsTies := func(c PolicyChoice) bool { return c.Params["ties"] == "random" }
	ordered := lists.Filter(s.Policies, func(c PolicyChoice) bool {
		_, hasTies := c.Declaration.Complete(nil)["ties"]
		return !hasTies && c.Declaration.Unmapped != nil // without Unmapped, NotesOn lists the ties as ignored
	})
	if s.defaults.ties != "random" || ordered == nil || !slices.ContainsFunc(s.Policies, drawsTies) {
		return nil
	}

	labels := lists.Map(ordered, func(c PolicyChoice) string { return c.Label })
	note := notice.Warning(orderedTies, "%s %s equal nodes in order and not at random, which can keep a job in one rack",
		text.List(labels), text.Plural(len(labels), "takes", "take"))
	note.Policies = labels
	return notice.List{note.Weighing(notice.Background).WithRemedy("; ", "--set ties=first does so under all")}
}

const orderedTies notice.Code = "ordered-ties"
