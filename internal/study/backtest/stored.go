package backtest

import (
	"github.com/gangplan/gangplan/internal/study"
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
	case !isWhole || r.Headline < 1 || r.Headline > len(r.Sentences):
		return nil, study.NoAnswerOf("backtest", path)
	}
	return r, nil
}

// MarshalJSON adds the key answer.
func (r *Report) MarshalJSON() ([]byte, error) {
	type evidence Report
	return r.Answer().JSON((*evidence)(r))
}
