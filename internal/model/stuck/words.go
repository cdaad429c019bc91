package stuck

import (
	"fmt"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
)

// few lists some names, and counts the rest.
func few(names []string) string {
	const most = 4
	if len(names) <= most {
		return text.List(names)
	}
	return text.Few(names, most)
}

// Notes returns a note for each gang. On one screen only the first few give their causes.
func Notes(gangs []Gang) (notes notice.List) {
	const explained = 2
	for i, g := range gangs {
		n := notice.Doubt(notice.IncompleteGang, "%s", g)
		if i >= explained {
			n = n.WithShort("%s", text.OneLine(g.state()))
		}
		notes = append(notes, n)
	}
	return notes
}

// String describes the gang in a paragraph.
func (g Gang) String() string {
	paragraph := g.state() + " " + g.cause()
	if g.Evidence == Likely {
		paragraph += " This assumes that its pods need each other."
	}
	return text.OneLine(paragraph)
}

func (g Gang) state() string {
	pods := fmt.Sprintf("%d of %d pods running", g.Running, g.Needs)
	if g.Starting > 0 {
		pods += fmt.Sprintf(" and %d starting", g.Starting)
	}
	sentence := "Job " + g.Name + " is stuck now, with " + pods + "."
	switch {
	case g.MayGetNodes:
		sentence = "Job " + g.Name + " has " + pods + ", and an autoscaler may still add nodes for the rest."
	case g.Evidence == Unknown:
		sentence = "Job " + g.Name + " has " + pods + ", which is no fault if they work independently."
	}
	since := g.Since.Format(time.DateTime) + " UTC"
	if g.GPUs == 0 {
		return sentence + " It has been incomplete since " + since + "."
	}
	return fmt.Sprintf("%s It has held %s since %s (%s GPU-hours).", sentence, counted(g.GPUs, "GPU"), since, text.Number(g.GPUHours, 1))
}

func counted(n float64, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return text.Trimmed(n, 3) + " " + noun
}

func (g Gang) cause() string {
	pod := text.Plural(g.Needs-g.Running-g.Starting, "The last pod", "A further pod")
	switch g.Cause {
	case notCreated:
		return "Its other pods do not exist, as when a ResourceQuota or a webhook refuses them: see the job's events."
	case cannotStart:
		return "A pod has its node, but cannot start (" + g.Failure + "): see kubectl describe pod" + g.orEndItself()
	case unexplained:
		return "The nodes have room for the rest, so a rule between pods, a volume, a terminating pod or the scheduler " +
			"keeps them waiting: see kubectl describe pod."
	case noNode:
		return pod + " has no schedulable node that matches its selector and tolerations. " + g.remedy()
	}
	s := g.Shortage
	return fmt.Sprintf("%s needs %s on one node, and the closest, %s, has %s free.%s %s",
		pod, s.amount(s.Needs), s.Node, s.amount(s.Free), g.occupancy(), g.remedy())
}

func (g Gang) occupancy() string {
	if len(g.Occupants) == 0 {
		return ""
	}
	occupants := lists.Map(g.Occupants, func(o Occupant) string { return o.Name + " (" + g.Shortage.amount(o.Holds) + ")" })
	return " That node is occupied by " + few(occupants) + "."
}

// orEndItself ends a sentence of advice.
func (g Gang) orEndItself() string {
	if !g.isSurelyStuck() {
		return "."
	}
	return ", or end this job to free what it holds."
}

func (s *Shortage) amount(n int64) string {
	switch {
	case s.IsGPU:
		return counted(float64(n)/topology.Milli, "GPU")
	case s.Resource == "cpu":
		return counted(float64(n)/topology.Milli, "CPU")
	case s.Resource == "memory":
		return text.Trimmed(float64(n)/float64(topology.GiB), 2) + " GiB of memory"
	}
	return fmt.Sprintf("%d of %s", n, s.Resource)
}

func (g Gang) remedy() string {
	proviso := "."
	if g.HasRules {
		proviso = ", if its rules between pods allow it."
	}
	idleJobs := few(g.EndJobs) + text.Plural(len(g.EndJobs), " (which does no work)", " (which do no work)")
	switch {
	case g.OpenNodes != nil:
		nodes := lists.Map(g.OpenNodes, func(n ClosedNode) string { return n.Name + " (which " + n.Reason + ")" })
		sentence := "It would have room on " + few(nodes)
		if g.EndJobs != nil {
			sentence += ", or after ending " + idleJobs
		}
		return sentence + proviso
	case g.EndJobs != nil:
		return "Ending " + idleJobs + " would make room" + proviso
	case g.FitsAlone:
		return "Wait for room or add nodes" + g.orEndItself()
	}
	return "Add nodes that fit its pods" + g.orEndItself()
}
