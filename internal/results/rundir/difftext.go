package rundir

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/sim"
)

// WriteText writes both runs' identities and their divergence for a terminal.
func (d *Difference) WriteText(w io.Writer) error {
	out := &tableprint.Printer{W: w}
	out.Hanging("a  "+d.A.Dir+":", d.A.Manifest.title())
	out.Hanging("b  "+d.B.Dir+":", d.B.Manifest.title())
	out.Printf("\n")
	if !d.SameScenario {
		out.Printf("The runs are of different scenarios.\n\n")
	}
	if d.Equal() {
		out.Printf("The runs are equal: %s, digest %s.\n", text.Count(d.Common, "transition"), d.A.Manifest.Digest)
		return out.Err
	}
	d.WriteDivergence(out, "a", "b")
	return out.Err
}

// WriteDivergence writes the end of the common prefix, the diverging transitions and their
// counterparts. The runs are labelled a and b.
func (d *Difference) WriteDivergence(out *tableprint.Printer, a, b string) {
	of := ""
	if len(d.Tail) < d.Common {
		of = fmt.Sprintf(", the last %d", len(d.Tail))
	}
	out.Printf("%s in common%s:\n", text.Count(d.Common, "transition"), of)
	var tail [][]string
	for i := range d.Tail {
		tail = append(tail, d.Tail[i].Fields()[:len(fieldNames)-1])
	}
	out.Columns(tail)
	out.Printf("then they diverge:\n")
	out.Columns(sideBySide(a, d.A.Next, b, d.B.Next))
	for _, s := range d.Counterparts(a, b) {
		out.Hanging("   ", s)
	}
}

// Counterparts describes when each diverging transition occurs in the other run.
func (d *Difference) Counterparts(a, b string) []string {
	var notes []string
	one, other := d.A.Next, d.B.Next
	if one != nil && other != nil && identity(one.Transition) == identity(other.Transition) {
		return nil // only the time or the place differs
	}
	if one != nil && !one.sameAs(d.B.Later) {
		notes = append(notes, one.Subject()+": "+a+" "+one.When()+", "+b+" "+d.B.Later.When())
	}
	if other != nil && !other.sameAs(d.A.Later) {
		notes = append(notes, other.Subject()+": "+a+" "+d.A.Later.When()+", "+b+" "+other.When())
	}
	return notes
}

func (s *Step) sameAs(o *Step) bool { return o != nil && s.Same(o.Transition) }

// Subject formats the step's kind, job and rank.
func (s *Step) Subject() string {
	f := s.Fields()
	if s.Kind == sim.Verdict {
		f[1] = f[5]
	}
	return strings.Join(strings.Fields(strings.Join(f[1:4], " ")), " ")
}

// When formats the step's time, node and reason, or "never" for nil.
func (s *Step) When() string {
	if s == nil {
		return "never"
	}
	f := s.Fields()
	var more []string
	if s.Rank >= 0 && f[4] != "" {
		more = append(more, f[4])
	}
	if f[6] != "" {
		more = append(more, f[6])
	}
	if len(more) == 0 {
		return "at " + f[0]
	}
	return "at " + f[0] + " (" + strings.Join(more, "; ") + ")"
}

func (m *Manifest) title() string {
	return fmt.Sprintf("%s, seed %d, digest %s", m.Label, m.Seed, m.Digest)
}

// seconds formats virtual time exactly, without trailing zeros.
func seconds(ns int64) string {
	s := fmt.Sprintf("%d.%09d", ns/1e9, ns%1e9)
	return strings.TrimSuffix(strings.TrimRight(s, "0"), ".") + "s"
}

var fieldNames = [...]string{"time", "kind", "job", "rank", "place", "count", "why"}

// Fields formats time, kind, job, rank, place, count and reason; "" where one does not apply.
func (s *Step) Fields() []string {
	f := []string{seconds(s.Time), s.Kind.String(), "", "", "", text.Count(int(s.Count), "pod"), s.why()}
	if s.Job >= 0 {
		f[2] = orPosition(s.ID, s.Job)
	}
	if s.Rank >= 0 {
		f[3] = fmt.Sprintf("rank %d", s.Rank)
	}
	switch {
	case s.Place >= 0 && s.Rank >= 0:
		f[4] = "node " + orPosition(s.Node, s.Place)
	case s.Place >= 0:
		f[4] = "queue " + orPosition(s.Queue, s.Place)
	}
	if s.Kind == sim.Verdict && s.Count >= int32(sim.Deadlock) && s.Count <= int32(sim.NeverFits) {
		f[5] = sim.VerdictKind(s.Count).String()
	}
	return f
}

func (s *Step) why() string {
	switch why := s.Why.String(); {
	case why == "":
		return ""
	case s.Kind == sim.Admit || s.Kind == sim.Bind:
		return "waited: " + why
	default:
		return "cause: " + why
	}
}

func orPosition(name string, position int32) string {
	return cmp.Or(name, fmt.Sprintf("#%d", position))
}

// sideBySide returns one row per field and marks the differences. A nil step is the end of a run.
func sideBySide(nameA string, a *Step, nameB string, b *Step) [][]string {
	left, right := nextFields(a), nextFields(b)
	rows := [][]string{{"", nameA, "", nameB}}
	for i, name := range fieldNames {
		if name == "why" && left[i]+right[i] == "" {
			continue
		}
		mark := ""
		if left[i] != right[i] {
			mark = "≠"
		}
		rows = append(rows, []string{name, left[i], mark, right[i]})
	}
	return rows
}

func nextFields(s *Step) []string {
	if s == nil {
		return []string{"the run has ended", "", "", "", "", "", ""}
	}
	return s.Fields()
}
