package seeded

import (
	"flag"
	"os"

	_ "pgregory.net/rapid" // registers its flags before init runs
)

func init() {
	setDefault("rapid.seed", "RAPID_SEED", "1")
	setDefault("rapid.nofailfile", "RAPID_NOFAILFILE", "true")
}

// setDefault sets a flag unless its environment variable does. The command line is parsed later, and
// so overrides both.
func setDefault(name, variable, value string) {
	if os.Getenv(variable) != "" {
		return
	}
	if err := flag.Set(name, value); err != nil {
		panic(err)
	}
}
