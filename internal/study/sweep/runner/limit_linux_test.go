package runner

import (
	"os/signal"
	"strconv"
	"syscall"
)

// limitFiles makes writes beyond a size fail without terminating the process.
func limitFiles(size string) {
	if n, err := strconv.ParseUint(size, 10, 63); err == nil {
		signal.Ignore(syscall.SIGXFSZ)
		setLimit(n)
	}
}

func setLimit(n uint64) {
	limit := syscall.Rlimit{}
	_ = syscall.Getrlimit(syscall.RLIMIT_FSIZE, &limit)
	limit.Cur = n
	_ = syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limit)
}
