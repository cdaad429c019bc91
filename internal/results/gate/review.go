package gate

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// Review is the result for two versions of manifests.
type Review struct {
	Verdict Decision      `json:"verdict"` // set by Report.Finish
	Before  Side          `json:"before"`
	After   Side          `json:"after"`
	Changes []FieldChange `json:"changes"`
	Outcome *Outcome      `json:"outcome"` // nil if both versions give the same scenario

	Jobs    int `json:"jobs"`
	GPUs    int `json:"gpus"`
	Replays int `json:"replays"` // of each side

	AllowsUnmodelled bool            `json:"allows_unmodelled"`
	Findings         notice.Findings `json:"findings"`
}

// Side is one version of the manifests.
type Side struct {
	Path      string `json:"path"`
	Scheduler string `json:"scheduler"`
}

// FieldChange is a field or an object in which the versions differ.
type FieldChange struct {
	Object string  `json:"object"`
	Field  string  `json:"field"`  // "" for the whole object
	Before *string `json:"before"` // nil if it is absent, and "" if its value is not shown
	After  *string `json:"after"`
	Effect Effect  `json:"effect"`
	Reason string  `json:"reason,omitempty"` // for NotModelled
	File   string  `json:"file"`
	Line   int     `json:"line"` // of the object
}

// Effect says whether the runs cover a change.
type Effect string

// The effects.
const (
	Simulated   Effect = "simulated"
	NotModelled Effect = "not-modelled" // it could change a real schedule
	Unrelated   Effect = "unrelated"    // such as a label, a Service or another program
)

// Decision is the verdict of a Review.
type Decision string

// The decisions. Whether IsMixed and NotJudged pass depends on the harms, and on AllowsUnmodelled.
const (
	Unchanged    Decision = "unchanged"
	NotSimulated Decision = "not-simulated" // all changes are Unrelated
	IsBetter     Decision = "better"
	IsMixed      Decision = "mixed" // some jobs gain and others lose
	NoWorse      Decision = "no-worse"
	IsWorse      Decision = "worse"
	NotJudged    Decision = "not-judged"
)

// UnknownNodeLabels is the code of the finding that a flavor selects labels which the real nodes may or may not have.
const UnknownNodeLabels notice.Code = "unknown-node-labels"

func (r *Review) with(e Effect) []FieldChange {
	return lists.Filter(r.Changes, func(c FieldChange) bool { return c.Effect == e })
}

func (r *Review) byWeight() []FieldChange {
	return slices.Concat(r.with(NotModelled), r.with(Simulated), r.with(Unrelated))
}

func (r *Review) decide() {
	switch o := r.Outcome; {
	case len(r.Changes) == 0:
		r.Verdict, r.Changes = Unchanged, []FieldChange{}
	case o.fails() && o.isTradeOff():
		r.Verdict = IsMixed
	case o.fails() && !o.isUndecided() && !notice.List(r.Findings).Has(UnknownNodeLabels):
		r.Verdict = IsWorse
	case o.fails(), r.with(NotModelled) != nil:
		r.Verdict = NotJudged
	case o == nil:
		r.Verdict = NotSimulated
	case slices.ContainsFunc(o.Queues, func(q Queue) bool { return q.Trend == Worsened }):
		r.Verdict = IsMixed
	case o.Improves:
		r.Verdict = IsBetter
	default:
		r.Verdict = NoWorse
	}
}

func (r *Review) passes() bool {
	return !r.Outcome.fails() && (r.AllowsUnmodelled || r.with(NotModelled) == nil)
}

var titles = map[Decision]string{
	Unchanged:    "the manifests are unchanged",
	NotSimulated: "the changed fields are no scheduling settings",
	IsBetter:     "the change is an improvement",
	IsMixed:      "some jobs gain and others lose",
	NoWorse:      "the outcome is no worse",
	IsWorse:      "the outcome is worse",
	NotJudged:    "the simulation cannot judge this change",
}

// headline gives the reasons for the verdict, and the doubts that could reverse it.
func (r *Review) headline() string {
	var sentences []string
	if r.Before.Scheduler != r.After.Scheduler {
		sentences = append(sentences, fmt.Sprintf("The scheduler changes from %s to %s.", r.Before.Scheduler, r.After.Scheduler))
	}
	if r.Outcome != nil {
		sentences = append(sentences, r.Outcome.sentences())
	}
	if n := len(r.with(NotModelled)); n > 0 {
		sentence := text.CountOf(n, "change is", "changes are") + " not modelled and could affect scheduling."
		if r.Verdict == NotJudged {
			sentences = slices.Insert(sentences, 0, sentence)
		} else {
			sentences = append(sentences, sentence)
		}
		if !r.passes() && !r.Outcome.fails() {
			sentences = append(sentences, "After a review by hand, --allow-unmodelled lets the gate pass.")
		}
	}
	if r.Verdict == Unchanged {
		sentences = append(sentences, "Order, layout, comments and default values do not count.")
	}
	return strings.Join(append(sentences, notice.List(r.Findings).Where(notice.Note.InHeadline).Sentences()...), " ")
}

func (r *Review) write(out medium, o Options) {
	out.verdict(r.passes(), titles[r.Verdict])
	out.paragraph(r.headline())
	describe := func(c FieldChange) string { return c.describe(o.Verbose) }
	out.list("Changed, but not modelled", o.few(lists.Map(r.with(NotModelled), describe)))
	out.list("Changed", o.few(lists.Map(r.with(Simulated), describe)))
	r.Outcome.write(out, o)
	unrelated := o.few(lists.Map(r.with(Unrelated), describe))
	if r.Verdict == NotSimulated {
		out.list("Changed, not modelled and taken to be harmless", unrelated)
		return
	}
	out.details("Also changed, not modelled and taken to be harmless", unrelated)
	if r.Outcome == nil {
		return
	}
	out.paragraph(fmt.Sprintf("Simulated %s on %s under %s, in %s of each side.",
		text.Count(r.Jobs, "job"), text.Count(r.GPUs, "GPU"), text.List(lists.Distinct([]string{r.Before.Scheduler, r.After.Scheduler})), text.Count(r.Replays, "replay")))
	_, folds := out.(comment)
	isShown := func(n notice.Note) bool {
		return !n.InHeadline() && (n.Weight > notice.Background || o.Verbose || folds)
	}
	out.details("Assumed", notice.List(r.Findings).Where(isShown).Strings())
}

// markdown returns at most limit bytes, and cuts at the end of a line.
func (r *Review) markdown(limit int, o Options) string {
	var b strings.Builder
	r.write(comment{&tableprint.Printer{W: &b}}, o)
	kept := b.String()[:min(b.Len(), limit)]
	return kept[:strings.LastIndexByte(kept, '\n')+1]
}

// obviousPrefix matches the beginning of a path that tells a reader nothing.
var obviousPrefix = regexp.MustCompile(`^(spec\.(resourceGroups\[\d+\]\.|template\.spec\.)?|data\.[\w-]+\.(yaml|conf)\.)`)

func (c *FieldChange) describe(inFull bool) string {
	const maxRunes = 100
	field := c.Field
	if !inFull {
		field = obviousPrefix.ReplaceAllString(field, "")
	}
	value := func(v *string) string {
		runes := []rune(text.OneLine(*cmp.Or(v, new("unset"))))
		if len(runes) > maxRunes && !inFull {
			return string(runes[:maxRunes]) + "…"
		}
		return string(runes)
	}
	change := value(c.Before) + " → " + value(c.After)
	switch isHidden := *cmp.Or(c.Before, c.After) == ""; {
	case isHidden && c.Before == nil:
		change = "added"
	case isHidden && c.After == nil:
		change = "removed"
	case isHidden:
		change = "changed"
	}
	if c.Reason != "" {
		change += " (" + c.Reason + ")"
	}
	return text.OneLine(strings.TrimSpace(c.Object+" "+field)) + ": " + change
}
