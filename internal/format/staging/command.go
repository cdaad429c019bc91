package staging

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
)

// A Command writes scenarios. Several use the same file name, so a scenario's stamp names its
// command, and only that command replaces it. Files that only one command writes have none.
type Command string

// The commands that write scenarios.
const (
	Init     Command = "init"
	Import   Command = "cluster import"
	Backtest Command = "backtest"
	Advise   Command = "advise"
	Plan     Command = "plan"
	Sweep    Command = "sweep"
)

// checkCommand returns a *Conflict if another command wrote a stamped YAML file.
func checkCommand(path string, data []byte, named, writer Command) error {
	switch owner := cmp.Or(named, releasedCommand(path, data)); owner {
	case writer:
		return nil
	case "":
		return &Conflict{path, "was written by another command of gangplan"}
	default:
		return &Conflict{path, "was written by gangplan " + string(owner) + ", which alone replaces it"}
	}
}

// What the commands of the releases b68514a and 19b04c40, whose stamps name none, left in a scenario.
var (
	onePolicyInline = regexp.MustCompile(`policies"?: \[\{name: `)
	hasCorrection   = regexp.MustCompile(`(?m)(^|[{,] )correction:`)
	fromKubernetes  = regexp.MustCompile(`(?ms)^  imported: true$.*^policies:$`)
	generated       = regexp.MustCompile(`^# Run it with: gangplan run -f scenario.yaml\n`)
	nodesFromFlag   = regexp.MustCompile(`(?m)^cluster:\n  (synthetic|from):`)
)

// releasedCommand tells from its content which command wrote an unedited scenario, or returns "".
// A derived scenario keeps the marks of its source, so the later steps of a plan are tested first.
func releasedCommand(path string, data []byte) Command {
	_, noAdvice := os.Stat(filepath.Join(filepath.Dir(path), string(advice)))
	switch {
	case noAdvice == nil && filepath.Base(path) == "scenario.yaml" && onePolicyInline.Match(data):
		return Advise
	case hasCorrection.Match(data):
		return Backtest
	case fromKubernetes.Match(data):
		return Import
	case generated.Match(data) && nodesFromFlag.Match(data):
		return Init
	case generated.Match(data):
		return Import // of Slurm
	}
	return ""
}
