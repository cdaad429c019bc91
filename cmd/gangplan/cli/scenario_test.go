package cli

import (
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// parse resolves a scenario that names no files.
func parse(name string, data []byte) (*scenario.Scenario, error) {
	f, err := file.Parse(name, data)
	if err != nil {
		return nil, err
	}
	return scenario.Resolve(f, "")
}
