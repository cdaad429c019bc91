package memory

import (
	"io/fs"
	"path"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
)

// room is a bound on the memory of the process.
type room struct {
	bytes int64  // as the user knows them
	bound string // what sets them

	// A limit on addresses also counts what takes no memory.
	reserved int64   // bytes outside the Go runtime
	holes    float64 // the share of the rest that is lost between large slices
}

var unbounded = room{bytes: limits.Off}

// share returns a fraction of the bytes that the Go runtime can use.
func (r room) share(fraction float64) int64 {
	return int64(fraction * (1 - r.holes) * float64(max(0, r.bytes-r.reserved)))
}

// required returns the value of bytes at which some live data would fit.
func (r room) required(live int64) int64 {
	return r.reserved + int64(float64(live)/liveUpTo/(1-r.holes))
}

func smaller(a, b room) room {
	if b.share(liveUpTo) < a.share(liveUpTo) {
		return b
	}
	return a
}

// cgroupRoom returns the lowest memory limit of the process's cgroup and its ancestors, in either
// version of the interface. A container sees its own cgroup as the root.
func cgroupRoom(root fs.FS) room {
	least := unbounded
	membership, _ := fs.ReadFile(root, "proc/self/cgroup") // a system without cgroups has no limit
	for line := range strings.Lines(string(membership)) {
		_, entry, _ := strings.Cut(strings.TrimSpace(line), ":")
		controllers, group, _ := strings.Cut(entry, ":")
		mount, file := "sys/fs/cgroup", "memory.max"
		if controllers == "memory" {
			mount, file = "sys/fs/cgroup/memory", "memory.limit_in_bytes"
		} else if controllers != "" {
			continue
		}
		for dir := path.Join(mount, group); strings.HasPrefix(dir, mount); dir = path.Dir(dir) {
			if n, ok := firstNumber(root, path.Join(dir, file)); ok {
				least = smaller(least, room{bytes: n, bound: "the limit of its cgroup"})
			}
		}
	}
	return least
}

// firstNumber reads the number with which a file begins.
func firstNumber(root fs.FS, name string) (n int64, ok bool) {
	text, err := fs.ReadFile(root, name)
	if err != nil {
		return 0, false
	}
	first, _, _ := strings.Cut(strings.TrimSpace(string(text)), " ")
	n, err = strconv.ParseInt(first, 10, 64)
	return n, err == nil
}
