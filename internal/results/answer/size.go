package answer

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// This file words what a size of the cluster gives, for plan, size, sweep and the step of more nodes alike.

// A SizeStanding says how a size compares with the target.
type SizeStanding int

// The standings. A size meets a target if its cautious estimate does, and misses it only if its whole range does.
const (
	Unjudged       SizeStanding = iota // there is no target, or the caller words the decision
	Meets                              // and nothing is said of other sizes
	SmallerMayMiss                     // it meets the target, and the range of the next smaller size includes it
	SmallerMisses                      // it meets the target, and the next smaller size misses it
	Smallest                           // of all sizes that meet the target
	SmallestTested                     // a search has skipped some smaller size
	Cheapest                           // of the tested sizes that meet the target
	FirstStage                         // no size meets the target, but the range of this one includes it
	NoneIsSure                         // no size meets the target, and not all miss it
	AllMiss
	AllOverloaded
)

// A Basis says where the figures of a size come from.
type Basis int

// The bases.
const (
	Simulated Basis = iota // they are those of the table's runs
	Estimated              // they are what the real cluster would have had with the same jobs
	Recorded               // they are those of the log
)

// A SizeFigure is a wait, a delay or another metric on a size.
type SizeFigure struct {
	Title         string // of its column
	Before, After Value  // Before is the zero Value if it is unknown
	BeforeOn      string // the size that has Before, unless that is today's
	OfLoggedJobs  bool   // it is a time of all jobs of a log, and of no other jobs
}

// A Busy is the share of a size's GPU-hours that do useful work.
type Busy struct {
	Share string // such as "46%"; "" if it is unknown
	Model string // "" for all GPUs
}

// A SizeOutcome has the facts of a headline on one size. Its strings are names and figures, and may be "".
type SizeOutcome struct {
	Standing   SizeStanding
	Size       string // that the Standing is of, such as "today's 12 nodes"
	IsSingular bool   // as "1 node" is
	Smaller    string // the next smaller size, such as "14"
	Extreme    string // if a search is for no smallest size, but for the "largest demand"
	Target     string // if it is more than "the target", as "the target in 9 of 10 seeds" is

	Where   string // begins the figures unless the decision has named their size, as "on 16 nodes" does
	Basis   Basis
	Figures []SizeFigure
	Fault   string // a clause that takes the place of the Figures, such as "most of the work never finishes"

	IsToday       bool // so nothing follows from a change
	EndsOverload  bool
	FitsLargeJobs bool // that never fit today
	Busy          Busy
	MonthlyCost   string // of the whole cluster
}

// Clauses returns each sentence of the outcome without its capital letter and full stop, so that a condition can begin the first.
// That is the verdict, or else the first figure.
func (o SizeOutcome) Clauses() []string {
	clauses := []string{o.verdict()}

	where := o.Where
	if o.Fault != "" {
		clauses = append(clauses, after(where, o.Fault))
	}
	for _, f := range o.Figures {
		clauses = append(clauses, after(where, o.figure(f)))
		where = ""
	}

	if o.EndsOverload {
		clauses = append(clauses, "the backlog then stops growing")
	}
	if o.FitsLargeJobs {
		clauses = append(clauses, "jobs that are too large today then fit")
	}
	clauses = append(clauses, o.use())
	return lists.Filter(clauses, func(clause string) bool { return clause != "" })
}

// TargetIsMet is the code of the verdict that a size meets the target.
const TargetIsMet notice.Code = "target-is-met"

// Sentences gives the first of the Clauses a role. The others are Figures.
func (o SizeOutcome) Sentences(first Role) []Sentence {
	sentences := Figures.Of(lists.Map(o.Clauses(), text.Sentence)...)
	if len(sentences) > 0 {
		sentences[0].Role = first
	}
	if o.Standing == Meets {
		sentences[0].Code = TargetIsMet
	}
	if hasOnlyBusyShare := o.Busy.Share != "" && o.MonthlyCost == ""; hasOnlyBusyShare && len(sentences) > 1 {
		sentences[len(sentences)-1].Of = BusyColumn
	}
	return sentences
}

// String joins the Sentences, for an outcome that does not lead.
func (o SizeOutcome) String() string { return strings.Join(Texts(o.Sentences(Figures)), " ") }

func after(phrase, clause string) string {
	if phrase == "" {
		return clause
	}
	return phrase + ", " + clause
}

func (o SizeOutcome) verdict() string {
	target, meet := cmp.Or(o.Target, "the target"), "meet"
	if o.IsSingular {
		meet = "meets"
	}

	switch o.Standing {
	case Meets:
		return fmt.Sprintf("%s %s %s", o.Size, meet, target)
	case SmallerMayMiss:
		return fmt.Sprintf("%s %s %s, and %s may not", o.Size, meet, target, o.Smaller)
	case SmallerMisses:
		return fmt.Sprintf("%s %s %s, and %s would miss it", o.Size, meet, target, o.Smaller)
	case Smallest:
		return fmt.Sprintf("the %s that meets %s is %s", cmp.Or(o.Extreme, "smallest size"), target, o.Size)
	case SmallestTested:
		return fmt.Sprintf("the smallest tested size that meets %s is %s", target, o.Size)
	case Cheapest:
		return fmt.Sprintf("the cheapest tested size that meets %s is %s", target, o.Size)
	case FirstStage:
		return fmt.Sprintf("no tested size is sure to meet %s, but %s may be a first stage", target, o.Size)
	case NoneIsSure:
		return "no tested size is sure to meet " + target
	case AllMiss:
		return "no tested size meets " + target
	case AllOverloaded:
		return "even the largest tested size is overloaded, so cut the demand"
	}
	return ""
}

// figure says the direction if one figure of today's is known.
func (o SizeOutcome) figure(f SizeFigure) string {
	is, change := "is", Change{f.Before, f.After}.String()
	switch followsDecision := o.Standing == Unjudged && o.Where == "" && !o.IsToday; {
	case o.Basis == Recorded:
		is = "was"
	case o.Basis == Estimated && f.OfLoggedJobs && !math.IsInf(f.After.low, 1):
		return o.ofLoggedJobs(f)
	case o.Basis == Estimated && followsDecision:
		is, change = "would then be", "would then "+Change{f.Before, f.After}.Plural()
	case o.Basis == Estimated:
		is, change = "would be", "would "+Change{f.Before, f.After}.Plural()
	}

	switch {
	case math.IsInf(f.After.low, 1):
		return fmt.Sprintf("the %s is endless, because some jobs never start", f.Title)
	case f.Before == Value{}, math.IsInf(f.Before.low, 1):
		return fmt.Sprintf("the %s %s %s", f.Title, is, f.After)
	case f.BeforeOn != "" && o.Where == "" && o.Size != "":
		return fmt.Sprintf("the %s %s %s on %s, against %s on %s", f.Title, is, f.After, o.Size, f.Before.span(), f.BeforeOn)
	case f.BeforeOn != "":
		return fmt.Sprintf("the %s %s %s, against %s on %s", f.Title, is, f.After, f.Before.span(), f.BeforeOn)
	case f.Before.IsRange():
		return fmt.Sprintf("the %s %s %s, against %s without that change", f.Title, is, f.After, f.Before.span())
	}
	return fmt.Sprintf("the %s %s", f.Title, change)
}

// ofLoggedJobs words a figure that is no forecast, so that nobody takes it for one.
func (o SizeOutcome) ofLoggedJobs(f SizeFigure) string {
	would, value := "would", "of "+f.After.String()
	if o.Where == "" && !o.IsToday {
		would = "would then"
	}
	if f.After.IsRange() {
		value = f.After.String()
	}

	switch {
	case f.Before == Value{}, math.IsInf(f.Before.low, 1), f.BeforeOn == "" && f.Before.words == f.After.words:
		return fmt.Sprintf("the logged jobs %s have had a %s %s", would, f.Title, value)
	case f.BeforeOn != "":
		return fmt.Sprintf("the logged jobs %s have had a %s %s, against %s on %s", would, f.Title, value, f.Before.span(), f.BeforeOn)
	}
	return fmt.Sprintf("the logged jobs %s have had a %s %s, instead of %s", would, f.Title, value, f.Before.span())
}

// use has the busy share and the cost, which argue against a size as the waits argue for it.
func (o SizeOutcome) use() string {
	gpus, are := strings.TrimSpace(o.Busy.Model+" GPUs"), "are then"
	switch {
	case o.Basis == Recorded:
		are = "were"
	case o.IsToday:
		are = "are"
	}

	switch {
	case o.Busy.Share != "" && o.MonthlyCost != "":
		return fmt.Sprintf("the %s %s %s busy, and the cluster costs %s a month", gpus, are, o.Busy.Share, o.MonthlyCost)
	case o.Busy.Share != "":
		return fmt.Sprintf("the %s %s %s busy", gpus, are, o.Busy.Share)
	case o.MonthlyCost != "":
		return fmt.Sprintf("the cluster then costs %s a month", o.MonthlyCost)
	}
	return ""
}

// IsRange reports whether the value is written with two ends.
func (v Value) IsRange() bool {
	return v.low < v.high && tableprint.Rounded(v.low) != tableprint.Rounded(v.high)
}

// span writes a range as a table does, for a sentence that has a "between" already.
func (v Value) span() string {
	if !v.IsRange() {
		return v.words
	}
	return text.Span([]float64{v.low, v.high}, tableprint.Rounded)
}
