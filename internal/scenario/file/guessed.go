package file

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// Generated is the origin of the overrides by which a command fills in what its user left open.
const Generated = "the generated scenario"

// The fields of which a command may guess the value, besides the ratios of the uplinks.
var (
	ProfileField = decode.At("fabric", "profile")
	FlowsField   = decode.At("fabric", "flows")
	ModelsField  = decode.At("workload", "models", "mix")
	ComputeField = decode.At("workload", "computeOn")
)

// DomainsField returns the field in which a command guesses the hosts of an NVLink domain.
func (f *File) DomainsField() decode.Path {
	if f.Cluster.Synthetic != nil {
		return decode.At("cluster", "synthetic", "nvlinkHosts")
	}
	return decode.At("cluster", "nvlinkHosts")
}

// Guess returns the fact that a command has chosen the value of a field.
func Guess(field decode.Path, value string) notice.Fact {
	return notice.Fact{Code: notice.FactGuessed, Field: field.String(), Value: value}
}

// GuessOf returns the fact by which a field has a guess. A value that the user has edited, or has given again by a flag or an
// axis, is none.
func (f *File) GuessOf(field decode.Path) (guess notice.Fact, isGuessed bool) {
	n := f.Node(field)
	origin, isOverride := f.foreign[n]
	if n == nil || isOverride && origin != Generated {
		return notice.Fact{}, false
	}

	for _, fact := range f.Facts.Only(notice.FactGuessed, notice.FactAddedRacks) {
		if fact.Field == field.String() && fact.Value == n.Value {
			return fact, true
		}
	}
	return notice.Fact{}, false
}

// Guesses reports whether a field has a guess, as GuessOf does.
func (f *File) Guesses(field decode.Path) bool {
	_, isGuessed := f.GuessOf(field)
	return isGuessed
}

// WithoutGuessedFlows returns the file without the hashed flows that a command has guessed, or f if it has none. The error is that of With.
func (f *File) WithoutGuessedFlows() (*File, error) {
	if !f.Guesses(FlowsField) {
		return f, nil
	}
	noFlows, _ := Set(Generated, FlowsField.String(), "null") // null is valid YAML
	return f.With(noFlows)
}

// statesNetwork reports whether a fact, which f has already, replaces the network that a command has guessed.
//
// The guessed flows go with the guessed profile and ratio, so a user who states one of those gets exactly the stated network.
func (f *File) statesNetwork(o Override) bool {
	if o.Value.Origin == Generated || f.Fabric == nil || !strings.HasPrefix(o.Path.String(), "fabric.levels") {
		return f.namesOtherNetwork(o)
	}
	for level := range f.Fabric.Levels {
		if f.Guesses(decode.At("fabric", "levels", level, "oversubscription")) {
			return false
		}
	}
	return true
}

// namesOtherNetwork reports whether an override, which f has already, names a profile in place of the guessed one. It also reports
// the flow model, which cannot simulate hashed routes at all.
func (f *File) namesOtherNetwork(o Override) bool {
	if o.Value.Origin == Generated || f.Fabric == nil {
		return false
	}
	switch o.Path.String() {
	case ProfileField.String():
		return !f.Guesses(ProfileField)
	case "fabric.contention":
		return f.Fabric.Contention == "flow"
	}
	return false
}

// QuotaGuesses are the facts that say that the quotas are those of a backtest, or the peaks that a log has shown.
var QuotaGuesses = []notice.FactCode{notice.FactPeakQuotas, notice.FactQuotas, notice.FactWaitedAt, notice.FactOtherQuotas}

// GuessesQuotas reports whether the scenario has one of QuotaGuesses, so that --quotas may replace its queues.
func (f *File) GuessesQuotas() bool { return f.Facts.Has(QuotaGuesses...) }

// Keep adds notes to a file that is being built. A notice, or the note of a fact, becomes a fact, and any other a remark.
func (f *File) Keep(notes ...notice.Note) {
	for _, n := range notes {
		if fact, isFact := n.AsFact(); isFact {
			f.Facts = f.Facts.With(fact)
		} else {
			f.Assumed = lists.AppendNew(slices.Clip(f.Assumed), text.OneLine(n.String())) // names of files are user text
		}
	}
}

// OriginOf returns the origin of the override that has set a field, or "" if none has.
func (f *File) OriginOf(field decode.Path) string { return f.foreign[f.Node(field)] }
