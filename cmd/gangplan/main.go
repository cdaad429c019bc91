// Command gangplan replays a job trace on a modelled GPU cluster under several scheduling policies.
package main

import (
	"os"

	"github.com/gangplan/gangplan/cmd/gangplan/cli"
)

func main() { os.Exit(cli.Main()) }
