package staging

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
func checkCommand(path string, owner, writer Command) error {
	switch owner {
	case writer:
		return nil
	case "":
		return &Conflict{path, "was written by another command of gangplan"}
	default:
		return &Conflict{path, "was written by gangplan " + string(owner) + ", which alone replaces it"}
	}
}
