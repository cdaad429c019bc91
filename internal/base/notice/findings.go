package notice

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Findings is a List as a result stores it under the JSON key findings: with an object for each note, where
// the released keys have a sentence.
type Findings List

// Collect returns the findings of a result, the heaviest first. A command's own note replaces those of the
// scenario with its code. Within a weight the order is own, warnings, notices, minor and assumptions.
func Collect(own, minor, assumptions, warnings List) Findings {
	judged := lists.Map(slices.Concat(own, minor), func(n Note) Code { return n.Code })
	assumptions, warnings = assumptions.Without(judged...), warnings.Without(judged...).withoutRepeats()
	notices := Join(assumptions, warnings).Where(Note.IsNotice)
	all := Join(own, warnings.Ordinary(), notices, minor, assumptions)
	slices.SortStableFunc(all, func(a, b Note) int { return cmp.Compare(b.Weight, a.Weight) })
	return Findings(all)
}

// withoutRepeats keeps the first and the last of the doubts with one code. Each value of an axis can raise a
// doubt with figures of its own, and those two show their range.
func (l List) withoutRepeats() (kept List) {
	for i, n := range l {
		hasOwnCode := !n.IsNotice() && n.Code != "" && n.Code != Stated
		isRepeated := n.Weight == MayReverse && hasOwnCode && l[:i].Has(n.Code) && l[i+1:].Has(n.Code)
		if !isRepeated {
			kept = append(kept, n)
		}
	}
	return kept
}

var weightNames = []string{Background: "background", MayChange: "may-change", MayReverse: "may-reverse", StopsAnswer: "stops-answer"}

// uncoded is the stored code of a note that an earlier release has kept as a sentence alone.
const uncoded Code = "uncoded"

type noteJSON struct {
	Code     Code     `json:"code"`
	Weight   string   `json:"weight"`
	Text     string   `json:"text"`
	Remedy   string   `json:"remedy"`
	Short    string   `json:"short,omitempty"`
	Kind     Kind     `json:"kind,omitempty"`
	Policies []string `json:"policies,omitempty"`
	Fact     Fact     `json:"fact,omitzero"`
}

// MarshalJSON writes an array, also for nil.
func (f Findings) MarshalJSON() ([]byte, error) {
	objects := make([]noteJSON, len(f))
	for i, n := range f {
		objects[i] = noteJSON{cmp.Or(n.Code, uncoded), weightNames[n.Weight], n.Text, n.Remedy, n.Short, n.Kind, n.Policies, n.From}
	}
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false) // that is the choice of the caller's encoder
	err := e.Encode(objects)
	return b.Bytes(), err
}

// UnmarshalJSON fails on an unknown weight. An empty array gives a list that is not nil.
func (f *Findings) UnmarshalJSON(data []byte) error {
	var objects []noteJSON
	if err := json.Unmarshal(data, &objects); err != nil || objects == nil {
		return err
	}
	*f = Findings{}
	for _, o := range objects {
		weight := slices.Index(weightNames, o.Weight)
		if weight < 0 {
			return fmt.Errorf("findings: weight %q: expected one of %s", o.Weight, strings.Join(weightNames, ", "))
		}
		n := Note{Code: o.Code, Weight: Weight(weight), Text: o.Text, Remedy: o.Remedy, Short: o.Short, Kind: o.Kind, Policies: o.Policies, From: o.Fact}
		if n.Kind == KindIgnored {
			n.Settings = parse(n.Text).Settings
		}
		*f = append(*f, n)
	}
	return nil
}
