package main

import (
	"os"

	"github.com/gangplan/gangplan/cmd/gangplan/cli"
)

func main() { os.Exit(cli.Main()) }
