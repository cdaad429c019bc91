package staging

import (
	"crypto/sha256"
	"encoding/hex"
	"os"
	"sync"
)

// machine identifies the scope of file locks. It prefers the kernel's boot id to the host name,
// which machines may share and which differs between containers on one machine.
var machine = sync.OnceValue(func() string {
	id, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		name, _ := os.Hostname()
		id = []byte(name)
	}
	sum := sha256.Sum256(id)
	return hex.EncodeToString(sum[:4])
})
