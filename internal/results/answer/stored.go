package answer

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Opening has the parts of a Brief that a command words from its runs. A result stores them, so that its page opens as its screen did.
type Opening struct {
	Subject   string   `json:"subject"`
	Target    Target   `json:"target,omitzero"`
	Headline  []string `json:"headline"`
	Roles     []Role   `json:"roles,omitempty"`    // of each entry of Headline
	Premises  []string `json:"premises,omitempty"` // the last sentence of Headline has them too
	IsRefusal bool     `json:"refusal,omitempty"`

	Header []string   `json:"header,omitempty"`
	Rows   [][]string `json:"rows,omitempty"`
	Words  int        `json:"word_columns,omitempty"`
	Legend []Sentence `json:"legend,omitempty"`

	Advised []int `json:"advised_rows,omitempty"` // positions among the Rows

	Also    []Statement   `json:"also,omitempty"`
	Assumed []Sentence    `json:"assumed,omitempty"`
	Stated  []notice.Code `json:"stated_findings,omitempty"`

	Models Models `json:"gpu_models,omitzero"`
	Tiers  Tiers  `json:"priority_tiers,omitzero"`

	QuotaAction string `json:"quota_action,omitempty"` // as in Brief
	Misses      []Miss `json:"large_misses,omitempty"` // likewise

	Schedule *ScheduleTable `json:"schedule,omitempty"`
	Scope    Scope          `json:"scope,omitzero"`
	Holds    *metrics.Holds `json:"holds,omitempty"`

	HoldsAreAside bool `json:"holds_are_aside,omitempty"` // as in Brief

	// A stored result is only shown as a page, which needs none of these.
	Needless []notice.Code `json:"-"`
	Ruling   Ruling        `json:"-"`
	Figures  []Row         `json:"-"` // of the Rows
	table    BriefTable
	stated   []Sentence // of the Headline
}

// State sets the Headline with its Roles and Premises.
func (o *Opening) State(s Statement) {
	o.setHeadline(s.InOrder())
	o.Premises = s.Premises
	o.Ruling = s.Ruling
}

// setHeadline keeps the typed sentences beside their stored words, since a brief selects by their fields.
func (o *Opening) setHeadline(sentences []Sentence) {
	o.stated = sentences
	o.Headline = Texts(sentences)
	o.Roles = lists.Map(sentences, func(s Sentence) Role { return s.Role })
}

// sentences returns the Headline without its premises, which a brief words itself.
func (o *Opening) sentences() (sentences []Sentence) {
	for i, role := range o.Roles[:min(len(o.Roles), len(o.Headline))] { // a stored result may have been edited
		sentences = append(sentences, Sentence{Role: role, Text: o.Headline[i]})
	}
	if slices.Equal(Texts(o.stated), o.Headline) { // it was not read from a file
		sentences = o.stated
	}

	if len(o.Premises) > 0 {
		return Without(sentences, Premise)
	}
	return sentences
}

// SetTable stores the cells of a table.
func (o *Opening) SetTable(t BriefTable) {
	g := t.Grid()
	o.Header = g.Header
	o.Rows = g.Rows
	o.Words = g.Words
	o.Advised = g.Recommended
	o.table = t
}

// Table returns that of SetTable. One that was read has only its cells and its advised rows.
func (o *Opening) Table() BriefTable {
	if o.table.Headings != nil {
		return o.table
	}
	return TableOf(tableprint.Grid{Header: o.Header, Rows: o.Rows, Words: o.Words, Recommended: o.Advised})
}

// Brief returns a new one with these parts.
func (o *Opening) Brief() *Brief {
	return &Brief{
		Subject:   o.Subject,
		Target:    o.Target,
		Sentences: o.sentences(),
		Premises:  o.Premises,
		Needless:  o.Needless,
		Ruling:    o.Ruling,
		Rows:      o.Figures,
		IsRefusal: o.IsRefusal,
		Table:     o.Table(),
		Legend:    o.Legend,
		Also:      o.Also,
		Assumed:   o.Assumed,
		Stated:    o.Stated,
		Models:    o.Models,
		Tiers:     o.Tiers,
		Scope:     o.Scope,
		Schedule:  o.Schedule,
		Holds:     o.Holds,
		Misses:    o.Misses,

		QuotaAction:   o.QuotaAction,
		HoldsAreAside: o.HoldsAreAside,
	}
}
