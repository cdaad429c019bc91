package main

import (
	"os"
	"runtime/debug"
	"syscall"
)

func peakMebibytes(p *os.ProcessState) float64 {
	return float64(p.SysUsage().(*syscall.Rusage).Maxrss) / 1024
}

// resetOwnPeak precedes each run. On Linux, a child begins with the peak of its parent, which a large earlier result has raised.
func resetOwnPeak() error {
	debug.FreeOSMemory()

	const resetPeakRSS = "5" // see proc_pid_clear_refs(5)
	return os.WriteFile("/proc/self/clear_refs", []byte(resetPeakRSS), 0)
}
