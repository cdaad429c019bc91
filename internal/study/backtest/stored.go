package backtest

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// File is the name of the report in the folder of `backtest --out`.
const File = "backtest.json"

// Read reads a report in the format json, for Answer. It returns nil without an error for any other JSON.
func Read(path string) (*Report, error) {
	r := &Report{}
	isWhole, err := study.ReadAnswer(path, r)
	switch {
	case err != nil:
		return nil, err
	case r.Scored == 0:
		return nil, nil
	case !isWhole || len(r.Sentences) == 0:
		return nil, study.NoAnswerOf("backtest", path)
	}
	r.Headline = min(max(1, r.Headline), len(r.Sentences)) // release 19b04c40 printed none
	if r.Findings == nil {
		r.Sentences = notice.CutRemedies(r.Sentences)
		r.Findings = record.Findings(nil, r.Assumptions, r.Warnings, true)
	}
	return r, nil
}
