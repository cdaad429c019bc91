package notice

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

var weightNames = []string{Background: "background", MayChange: "may-change", MayReverse: "may-reverse", StopsAnswer: "stops-answer"}

type noteJSON struct {
	Code     Code      `json:"code"`
	Weight   string    `json:"weight"`
	Text     string    `json:"text"`
	Remedy   string    `json:"remedy"`
	Joint    string    `json:"joint,omitempty"`
	Short    string    `json:"short,omitempty"`
	Kind     Kind      `json:"kind,omitempty"`
	Policies []string  `json:"policies,omitempty"`
	Settings []Setting `json:"settings,omitempty"`
	Fact     Fact      `json:"fact,omitzero"`
}

// MarshalJSON writes an object with every field.
func (n Note) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false) // that is the choice of the caller's encoder
	err := e.Encode(noteJSON{n.Code, weightNames[n.Weight], n.Text, n.Remedy, n.joint, n.Short, n.Kind, n.Policies, n.Settings, n.From})
	return b.Bytes(), err
}

// UnmarshalJSON fails on an unknown weight.
func (n *Note) UnmarshalJSON(data []byte) error {
	var o noteJSON
	if err := json.Unmarshal(data, &o); err != nil {
		return err
	}
	weight := slices.Index(weightNames, o.Weight)
	if weight < 0 {
		return fmt.Errorf("a note has the weight %q: expected one of %s", o.Weight, strings.Join(weightNames, ", "))
	}
	*n = Note{Kind: o.Kind, Code: o.Code, Weight: Weight(weight), Text: o.Text, Remedy: o.Remedy, Short: o.Short,
		Policies: o.Policies, Settings: o.Settings, From: o.Fact, joint: o.Joint}
	return nil
}

// Notice is a notice as the key notices and the public API show it.
type Notice struct {
	Kind     Kind     `json:"kind"`
	Text     string   `json:"text"`               // the whole sentence, as tables show it
	Policies []string `json:"policies,omitempty"` // the labels of the policies that ignore the input
}

// Public returns the result of Notices for JSON and the public API.
func (l List) Public() (notices []Notice) {
	for _, n := range l.Notices() {
		notices = append(notices, Notice{Kind: n.Kind, Text: n.Text, Policies: slices.Clone(n.Policies)})
	}
	return notices
}
