package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
)

// setsNumber reports whether the axis has numbers for one field, whose name has a suffix.
func (a *Axis) setsNumber(suffix string) bool {
	return a.Numbers != nil && len(a.Paths) == 1 && strings.HasSuffix(a.Paths[0], suffix)
}

// A Dimension is an axis that varies, in the words of a review.
type Dimension struct {
	*Axis
	Index int // among the axes of the sweep
	Role  Role
	Title string // of a column, or of an axis of a chart

	today int // the position of the scenario's own value, or -1

	// counts is "node" or "GPU" if Numbers has the size that each value gives the cluster, or such as "h100 node" if it has
	// that of one GPU model. Otherwise it is "".
	counts string

	shortLabels []string // of the Values; nil unless some of them are lists or mappings

	variesPacking bool // some axis of the sweep does

	event string // such as "the reservation", if the axis has the times at which one starts; otherwise ""
}

// IsPolicy reports whether the values are policies, or the rows of the steps.
func (d *Dimension) IsPolicy() bool { return d.Sets(PolicyPath) }

func (a *Axis) isRatio() bool { return a.setsNumber(".oversubscription") }

// isFactor reports whether the values multiply the demand of the scenario.
func (d *Dimension) isFactor() bool {
	isOfScale := len(d.Paths) == 1 && strings.Contains(d.Paths[0], "scale.") && ranking.ChangesLoad(d.Paths[0])
	return d.Role == DemandRole && d.Numbers != nil && isOfScale
}

func (d *Dimension) isSwitch() bool {
	return !slices.ContainsFunc(d.Values, func(value string) bool { return value != "true" && value != "false" })
}

// quotaQueue returns the queue whose quota of GPUs the axis sets, or "". A study may have given the axis another name.
func (d *Dimension) quotaQueue() string {
	if !d.setsNumber(".quota.gpu") || d.Title == d.Name || d.Title != file.TitleOf(d.Paths[0]) {
		return ""
	}
	steps, _ := file.SplitPath(d.Paths[0])
	return text.OneLine(steps[1].Name)
}

// IsQuota reports whether the axis sets a queue's quota of GPUs, and has the usual title for that.
func (d *Dimension) IsQuota() bool { return d.quotaQueue() != "" }

func (d *Dimension) isTimeout() bool {
	setsTimeout := slices.Contains(d.Paths, "waitForPodsReady.timeout") || slices.Contains(d.Paths, "waitForPodsReady")
	return d.Role == ChoiceRole && setsTimeout
}

func (d *Dimension) isStartUp() bool {
	return slices.ContainsFunc(d.Paths, func(path string) bool {
		return path == "timing.start" || path == "timing.start.median" || path == "timing.start.p99"
	})
}

func (d *Dimension) value(s *Setup) string { return s.Cells[0].Values[d.Index] }

// Number returns a setup's value, or its position on an axis without numbers.
func (d *Dimension) Number(s *Setup) float64 {
	if d.Numbers == nil {
		return float64(s.at(d.Index))
	}
	return d.Numbers[s.at(d.Index)]
}

// IsToday reports whether a setup is known to have the scenario's own value.
func (d *Dimension) IsToday(s *Setup) bool { return s.at(d.Index) == d.today }

// Label writes a setup's value for a place under the Title, as "4:1" or "off".
func (d *Dimension) Label(s *Setup) string {
	switch {
	case d.isSwitch() && d.value(s) == "true":
		return "on"
	case d.isSwitch():
		return "off"
	case d.IsPolicy() && s.rowLabel != "":
		return s.rowLabel
	case d.IsPolicy() && file.PolicyName(d.value(s)) == s.Cells[0].Policy: // the value may be an alias
		return schedulerOf(s, d.variesPacking)
	case d.IsPolicy():
		return ranking.SchedulerOf(d.value(s))
	case d.isRatio():
		return d.value(s) + ":1"
	case d.isFactor():
		return d.value(s) + "×"
	case d.counts != "":
		return text.Number(d.Number(s), 0)
	case d.Sets(matrix.NodesPath): // the path of a file starts at the folder of the sweep
		return strings.ReplaceAll(d.value(s), "../", "")
	case d.shortLabels != nil:
		return d.shortLabels[s.at(d.Index)]
	}
	return d.value(s)
}

// schedulerOf names the policy of a setup, with the packing that a new cluster has to set for it, unless an axis names that.
func schedulerOf(s *Setup, variesPacking bool) string {
	name := ranking.SchedulerOf(s.Cells[0].Policy)
	if s.NamedByLabel {
		name = s.Scheduler()
	}
	if variesPacking {
		return name
	}
	return s.WithSettings(name)
}

// Phrase writes a setup's value so that it stands alone, as "4:1 uplinks".
func (d *Dimension) Phrase(s *Setup) string {
	switch {
	case d.IsPolicy():
		return d.Label(s)
	case d.event != "":
		return d.startOfEvent(d.Label(s))
	case d.isRatio():
		return d.Label(s) + " " + d.Title
	case d.counts != "" && d.size(s) == 0:
		return "no " + d.counts + "s"
	case d.counts != "":
		return text.Count(d.size(s), d.counts)
	case d.Sets(matrix.NodesPath) && d.value(s) == strconv.Itoa(s.Cells[0].Nodes): // another value is a shape or a file
		return text.Count(s.Cells[0].Nodes, "node")
	case d.setsNumber(matrix.RacksPath) && d.Role == SizeRole:
		return text.Count(int(d.Number(s)), "rack")
	case d.setsNumber("cluster.synthetic.hosts") && d.Role == SizeRole:
		return text.Count(int(d.Number(s)), "host") + " per rack"
	case d.isFactor() && d.Number(s) == 1 && s.isOfNewCluster():
		return "the stated " + d.Title
	case d.isFactor() && d.Number(s) == 1:
		return "today's " + d.Title
	case d.isFactor() && d.Number(s) == 2:
		return "twice the " + d.Title
	case d.isFactor():
		return d.value(s) + " times the " + d.Title
	case d.hasOwnWords():
		return cmp.Or(d.InWordsOn(d.value(s), s.OutageNodes()), "no "+d.Title)
	case d.Sets("packing") && d.value(s) == "true":
		return d.Title
	case d.Sets("events") && d.Label(s) == "reserve":
		return "the reservation"
	case d.Sets("events") && d.Label(s) == "none" && slices.Contains(d.shortLabels, "reserve"):
		return "no reservation"
	case d.Sets("packing") && d.isSwitch(), d.shortLabels != nil && d.Label(s) == "none":
		return "no " + d.Title
	case d.shortLabels != nil:
		return d.Title + " (" + d.Label(s) + ")"
	case d.quotaQueue() != "", d.setsNumber("waitForPodsReady.timeout") && d.Title == file.TitleOf(d.Paths[0]):
		return file.InWords(d.Paths[0] + "=" + d.value(s))
	}
	if _, isOrdered := d.magnitude(s); !isOrdered && !d.isSwitch() { // two plain words would not read as a setting and its value
		return d.Title + "=" + d.Label(s)
	}
	return d.Title + " " + d.Label(s)
}

// nameEvent gives its words to an axis that moves one of a scenario's events, since the name of that field is only "at".
func (d *Dimension) nameEvent(events []file.Event) {
	for i, e := range events {
		if slices.Equal(d.Paths, []string{fmt.Sprintf("events[%d].at", i)}) {
			d.event = cmp.Or(map[string]string{"reserve": "the reservation", "maintenance": "the maintenance"}[e.Do], "the event")
			d.Title = "start time"
		}
	}
}

// startOfEvent takes one time, or a range of times.
func (d *Dimension) startOfEvent(times string) string { return d.event + " starting at " + times }

// inWords writes a value as the answer to --set does. It returns "" if that has no words for it.
func (a *Axis) inWords(value string) string { return a.InWordsOn(value, "") }

// InWordsOn words the change to one value of the axis, as file.InWordsOn does, with the nodes of an outage. It returns "" if
// the field has no words of its own.
func (a *Axis) InWordsOn(value, outageNodes string) string {
	change := strings.Join(a.Paths, " ") + "=" + value
	if words := file.InWordsOn(change, outageNodes); words != change {
		return words
	}
	return ""
}

// hasOwnWords reports whether the axis is one of outages, failures, checkpoints, rules or borrowing, whose values inWords tells apart.
func (d *Dimension) hasOwnWords() bool {
	isOfWhatIf := slices.ContainsFunc(file.WhatIfFields, d.Sets) || d.Sets("events") || d.Sets(file.RulesPath) || d.Unit == "s" && d.Role == DemandRole
	isNamedByStudy := !strings.HasSuffix(strings.Join(d.Paths, " "), d.Name)
	if !isOfWhatIf || isNamedByStudy {
		return false
	}
	isChange := func(value string) bool { return value != "none" && (value != "[]" || !d.Sets(file.RulesPath)) }
	words := lists.Map(lists.Filter(d.Values, isChange), d.inWords)
	return !slices.Contains(words, "") && len(lists.Distinct(words)) == len(words)
}

// OutageNodes names the nodes that an outage takes, as in "4 nodes of h100". It returns "" unless the cluster has several
// GPU models.
func (s *Setup) OutageNodes() string { return file.Or(s.Runs[0].Setup, metrics.Setup{}).OutageNodes }

func (s *Setup) isOfNewCluster() bool {
	setup := s.Runs[0].Setup
	return setup != nil && setup.Expected != nil
}

// size counts a setup's cluster in the unit of an axis of sizes.
func (d *Dimension) size(s *Setup) int {
	if d.counts != "" {
		return int(d.Number(s))
	}
	return s.gpus()
}

func (d *Dimension) unit() string { return cmp.Or(d.counts, "GPU") }

// countSizes gives an axis of sizes the words and numbers of the nodes, however it spells them. It counts GPUs if the nodes
// are not alike, and leaves the values as they are if another axis changes the size too.
func (g *pointGrid) countSizes(d *Dimension) {
	if d.Sets(matrix.NodesPath) && d.Numbers != nil {
		d.counts = "node"
		return
	}

	if kind := g.kindVariedBy(d); kind != "" {
		d.counts = kind + " node"
		d.Title = d.counts + "s"
		return
	}

	first := g.points[0]
	hasOtherNodes := func(p *Setup) bool {
		return p.Cells[0].Nodes == 0 || p.gpus()*first.Cells[0].Nodes != first.gpus()*p.Cells[0].Nodes
	}
	unit, count := "node", func(p *Setup) int { return p.Cells[0].Nodes }
	if slices.ContainsFunc(g.points, hasOtherNodes) {
		unit, count = "GPU", (*Setup).gpus
	}

	sizes := make([]float64, len(d.Values))
	for _, p := range g.points {
		at, size := p.at(d.Index), float64(count(p))
		isTaken := slices.Contains(sizes, size)
		if sizes[at] != size && (sizes[at] != 0 || isTaken) {
			return
		}
		sizes[at] = size
	}
	d.Axis = new(*d.Axis)
	d.Numbers, d.counts, d.Title = sizes, unit, unit+"s"
}

// preposition goes before a Phrase, as in "at 12 nodes" and "with no outage".
func (d *Dimension) preposition() string {
	if d.hasOwnWords() || d.event != "" {
		return "with"
	}
	return "at"
}

// dimensions returns them in an order that does not depend on that of the study.
func (g *pointGrid) dimensions() []*Dimension {
	axes := g.varying
	if g.isOfRecommendedPolicy() { // the recommendation stands beside the only policy
		axes = lists.AppendNew(slices.Clone(axes), g.Axis(PolicyPath))
	}

	all := lists.Map(axes, g.dimensionOf)

	place := func(d *Dimension) int {
		if d.IsPolicy() {
			return -1
		}
		return slices.Index(roleOrder, d.Role)
	}
	slices.SortFunc(all, func(a, b *Dimension) int { return cmp.Or(place(a)-place(b), cmp.Compare(a.Name, b.Name)) })
	return all
}

func (g *pointGrid) dimensionOf(axis int) *Dimension {
	a := &g.Axes[axis]
	d := &Dimension{Axis: a, Index: axis, Role: a.RoleOrDefault(), variesPacking: g.variesPacking()}
	d.Title = d.title()
	switch {
	case d.Sets(file.RulesPath) && d.hasOwnWords():
		d.shortLabels = lists.Map(a.Values, func(value string) string { return cmp.Or(a.inWords(value), "none") })
	case slices.ContainsFunc(a.Values, matrix.IsStructured):
		d.shortLabels = matrix.ShortLabels(a.Values)
	}
	if d.Role == SizeRole {
		g.countSizes(d)
	}
	d.today = g.todayOn(d)
	return d
}

// title is the name of the axis, unless that would not say what varies.
func (d *Dimension) title() string {
	path := strings.Join(d.Paths, " ")
	switch {
	case d.isRatio(): // the name has the level if two levels vary
		return strings.NewReplacer("oversubscription", "uplinks", ".", " ").Replace(d.Name)
	case strings.HasSuffix(path, d.Name): // otherwise the study has named the axis
		return cmp.Or(file.TitleOf(path), d.Name)
	}
	return d.Name
}

// todayOn also finds today's size and demand if another axis lacks its own value.
func (g *pointGrid) todayOn(d *Dimension) int {
	isToday := func(p *Setup) bool {
		switch {
		case g.Today == nil:
			return false
		case d.IsPolicy():
			return p.Cells[0].Policy == g.Today.KnownPolicy()
		case g.Today.At != nil:
			return p.at(d.Index) == g.Today.At[d.Index]
		case g.Baseline != nil && g.Baseline.Values[d.Name] != "":
			return p.Cells[0].Values[d.Index] == g.Baseline.Values[d.Name]
		case d.Role == SizeRole:
			return float64(p.gpus()) == math.Round(g.Today.GPUs) && g.Today.hasModelsOf(p)
		}
		return d.isFactor() && d.Numbers[p.at(d.Index)] == 1
	}
	if at := slices.IndexFunc(g.points, isToday); at >= 0 {
		return g.points[at].at(d.Index)
	}
	return -1
}

func (s *Sweep) variesPacking() bool { return s.Axis("packing") >= 0 }
