package size

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// File is the name of the answer in the folder of `size --out`.
const File = "size.json"

// Read reads an answer in the format json.
func Read(path string) (*Answer, error) {
	a := &Answer{question: &Question{}}
	isWhole, err := study.ReadAnswer(path, a)
	if err != nil {
		return nil, err
	}
	incomplete := func(f PolicyResult) bool {
		return len(f.Sentences) == 0 || len(f.Curve) == 0 ||
			slices.ContainsFunc(f.Curve, func(p Point) bool { return len(p.Seeds) == 0 })
	}
	if !isWhole || len(a.Policies) == 0 || len(a.Seeds) == 0 || slices.ContainsFunc(a.Policies, incomplete) {
		return nil, study.NoAnswerOf("size", path)
	}
	for _, l := range a.Policies[0].Levels {
		if _, ok := metrics.Lookup(l.Metric); !ok {
			return nil, fmt.Errorf("%s: unknown metric %q", path, l.Metric)
		}
		a.question.Targets = append(a.question.Targets, Target{Metric: l.Metric})
	}
	if a.Findings == nil {
		a.Findings = record.Findings(nil, a.Assumptions, a.Warnings, true)
		for k := range a.Policies {
			a.Policies[k].Sentences = notice.CutRemedies(a.Policies[k].Sentences)
		}
	}
	for k := range a.Policies {
		f := &a.Policies[k]
		f.Headline = min(max(1, f.Headline), len(f.Sentences)) // earlier releases stored none
		for i := range f.Curve {
			p := &f.Curve[i]
			p.passedOver = p.Excluded && p.SeedsMet >= max(1, a.Needed)
			p.onlyOverloaded = p.Overloaded && !p.Excluded && p.SeedsMet >= max(1, a.Needed)
			if p.WindowSplit == (Split{}) { // stored before there were windows
				p.WindowSplit = p.Split
			}
		}
	}
	return a, nil
}

// Save writes the answer into a folder, with the command that gave it.
func (a *Answer) Save(dir, command string) error {
	stored := *a
	stored.Command = command
	data, err := tableprint.JSON(&stored)
	if err != nil {
		return err
	}
	return staging.WriteFiles(dir, []staging.File{{Name: File, Data: data}})
}

// briefOfRelease presents an answer of an earlier release, which stored only sentences.
func (a *Answer) briefOfRelease() *answer.Brief {
	first := &a.Policies[0]
	sentences := first.Sentences[:first.Headline]
	if len(a.Policies) > 1 {
		sentences = lists.Map(a.Policies, func(f PolicyResult) string { return f.Policy + ": " + f.Sentences[0] })
	}

	// Those end with the findings, which the screen has as caveats.
	findings := notice.List(a.Findings)
	caveats := findings.Where(notice.Note.InHeadline).Sentences()
	rest := lists.Filter(sentences[1:], func(sentence string) bool { return !slices.Contains(caveats, sentence) })
	second := min(1, len(rest))
	headline, also := slices.Concat(sentences[:1], rest[:second]), rest[second:]

	return &answer.Brief{
		IsRefusal: a.Doubts != nil,
		Sentences: answer.ParseStored(lists.Map(headline, metrics.InWords), a.Doubts != nil),
		Also:      lists.Map(findings.WithoutRemedies(also), metrics.InWords),
	}
}
