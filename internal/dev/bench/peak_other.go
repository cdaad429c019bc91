//go:build !linux

package main

import (
	"math"
	"os"
)

// peakMebibytes is measured only on Linux: other systems report it in other units or not at all.
func peakMebibytes(*os.ProcessState) float64 { return math.NaN() }

func resetOwnPeak() error { return nil }
