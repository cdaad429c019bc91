package backtest

import (
	"encoding/json"
	"fmt"

	"github.com/gangplan/gangplan/internal/study"
)

// File is the name of the report in the folder of `backtest --out`.
const File = "backtest.json"

// Read reads a report in the format json, for Findings. It returns nil without an error for any other JSON.
func Read(path string) (*Report, error) {
	data, err := study.ReadAnswer(path)
	if err != nil {
		return nil, err
	}
	r := &Report{}
	err = json.Unmarshal(data, r)
	switch {
	case r.Scored == 0:
		return nil, nil
	case err != nil || len(r.Sentences) == 0:
		return nil, fmt.Errorf("%s: expected the output of `gangplan backtest -o json`, or a folder written with --out", path)
	}
	r.Headline = min(max(1, r.Headline), len(r.Sentences)) // release 19b04c40 printed none
	return r, nil
}
