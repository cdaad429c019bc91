package deck

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

func sprint(things ...any) string { return strings.TrimSpace(fmt.Sprintln(things...)) }

func chartWithData(title string, about plots.Topic) *plots.Chart {
	c := plots.NewChart(title, "A long method"+strings.Repeat(" of many words", 20)+".", figure.Panel{})
	c.Topic = about
	return c
}

// wordyAnswer has more to say than a slide has room for.
func wordyAnswer() *answer.Answer {
	long := func(opening string) string { return opening + strings.Repeat(" and more", 14) }
	headline := []string{"Buy 4 nodes.", long("The wait falls") + ".", long("The delay falls") + "."}

	a := &answer.Answer{Brief: &answer.Brief{Subject: "jobs.csv: 9 jobs.", Sentences: answer.NewStatement(nil, headline[0], headline[1:]...).Sentences, Premises: []string{"the quotas grow"}}}
	for _, caveat := range []string{"First", "Second", "Third"} {
		a.Findings = append(a.Findings, notice.Note{Code: notice.Code(caveat), Weight: notice.MayReverse, Text: long(caveat) + "."})
	}
	return a
}
