package memory

import (
	"fmt"
	"os"
	"syscall"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"github.com/gangplan/gangplan/internal/base/limits"
)

// machineRoom returns the physical memory with swap, or the cgroup's limit if that is lower.
func machineRoom() room {
	physical := unbounded
	var info syscall.Sysinfo_t
	if syscall.Sysinfo(&info) == nil {
		units := int64(info.Totalram) + int64(info.Totalswap)
		physical = room{bytes: units * int64(info.Unit), bound: "the memory of this machine"}
	}
	limit, err := memlimit.FromCgroup()
	if err != nil { // the process has no cgroup, or that has no limit
		return physical
	}
	return smaller(physical, room{bytes: int64(limit), bound: "the limit of its cgroup"})
}

// addressRoom returns the limit on the address space, of which the runtime has mapped some bytes.
// Code, thread stacks and reservations take more than a gigabyte of it.
func addressRoom(mapped int64) room {
	var limit syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_AS, &limit) != nil || limit.Cur >= limits.Off {
		return unbounded
	}
	var pages int64
	sizes, _ := os.ReadFile("/proc/self/statm") // Sscan fails without it
	if _, err := fmt.Sscan(string(sizes), &pages); err != nil {
		return unbounded
	}
	reserved := pages*int64(os.Getpagesize()) - mapped
	return room{bytes: int64(limit.Cur), bound: "ulimit -v", reserved: reserved, holes: 0.25}
}
