package main

import (
	"os"
	"syscall"
)

func peakMebibytes(p *os.ProcessState) float64 {
	return float64(p.SysUsage().(*syscall.Rusage).Maxrss) / 1024
}
