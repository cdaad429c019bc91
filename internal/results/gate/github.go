package gate

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/rundir"
)

// annotationLimit is the number of annotations per kind that GitHub shows for a step.
const annotationLimit = 10

type annotation struct {
	file, title, text string
	severity          float64
	line              int // 0 is the first
}

// WriteGitHub writes workflow commands that annotate the scenario files: errors for failures and
// warnings for improvements. It writes the ten worst of each kind and counts the rest in a notice.
func (g *Report) WriteGitHub(w io.Writer) error {
	out := &tableprint.Printer{W: w}
	errors, warnings := g.annotations()
	total := writeAnnotations(out, "error", errors) + writeAnnotations(out, "warning", warnings)
	if total == 0 {
		return out.Err
	}
	result := g.title() + ": " + g.conclusion()
	if g.reviewsLogs() {
		result = g.Corpus + ": " + g.titleOfLogs()
	}
	out.Printf("::notice title=gangplan check::%s\n", commandText(fmt.Sprintf("%d more are not shown. %s", total, result)))
	return out.Err
}

func writeAnnotations(out *tableprint.Printer, kind string, as []annotation) (more int) {
	slices.SortStableFunc(as, func(a, b annotation) int { return cmp.Compare(b.severity, a.severity) })
	shown := min(len(as), annotationLimit)
	for _, a := range as[:shown] {
		out.Printf("::%s file=%s,line=%d,title=%s::%s\n", kind, commandProperty(a.file), max(1, a.line), commandProperty(a.title), commandText(a.text))
	}
	return len(as) - shown
}

func (g *Report) annotations() (errors, warnings []annotation) {
	if g.reviewsLogs() {
		return g.annotationsOfLogs(), nil
	}
	if r := g.Review; r != nil && !r.passes() {
		return []annotation{r.annotation("gangplan check", r.headline())}, nil
	}
	for i := range g.Scenarios {
		s := &g.Scenarios[i]
		if s.Problem != "" {
			errors = append(errors, annotation{s.File, s.Name, s.Problem, math.Inf(1), 0})
		}
		for _, o := range s.Outages {
			errors = lists.AppendNew(errors, annotation{o.File, "gangplan check", o.sentence(), math.Inf(1), o.Line})
		}
		for k := range s.Policies {
			p := &s.Policies[k]
			if a := p.annotation(s, g.Updated); p.Fails() {
				errors = append(errors, a)
			} else if p.count(only(Better)) > 0 {
				warnings = append(warnings, a)
			}
		}
	}
	return errors, warnings
}

func (r *Review) annotation(title, text string) annotation {
	file, line := r.position()
	return annotation{file: file, line: line, title: title, text: text}
}

func (p *Policy) annotation(s *Scenario, updated bool) annotation {
	a := annotation{s.File, s.Name + " · " + p.Label, p.headline(updated), 0, 0}
	if p.Problem != "" {
		a.severity = math.Inf(1)
	}
	if shown, _ := p.shown(Options{}, false); len(shown) > 0 {
		a.severity = max(a.severity, shown[0].severity())
		a.text += "\n" + shown[0].sentence()
	}
	if p.Parting != nil {
		a.text += "\nfirst difference: " + p.Parting.sentence()
	}
	return a
}

func (p *Divergence) sentence() string {
	side := func(name string, s *rundir.Step) string {
		if s == nil {
			return name + " ended"
		}
		return name + " " + s.Subject() + " " + s.When()
	}
	return fmt.Sprintf("seed %d, after %s: %s; %s", p.Seed, text.Count(p.Common, "transition"),
		side(baselineLabel, p.difference.A.Next), side(nowLabel, p.difference.B.Next))
}

// commandText escapes the message of a workflow command.
func commandText(s string) string {
	return strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A").Replace(s)
}

func commandProperty(s string) string {
	return strings.NewReplacer(":", "%3A", ",", "%2C").Replace(commandText(s))
}
