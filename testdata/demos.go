package testdata

import "embed"

// Demos holds demos/NAME.yaml, the scenario of `gangplan demo NAME`, and the log of `gangplan demo plan`.
//
//go:embed demos
var Demos embed.FS
