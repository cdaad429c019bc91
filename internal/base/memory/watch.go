package memory

import (
	"context"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"github.com/gangplan/gangplan/internal/base/limits"
)

// Shares of the room. What lies above them is left for a large slice that grows.
const (
	sharedUpTo  = 0.6  // of live data, while runs go on side by side
	liveUpTo    = 0.85 // of live data; beyond it the process would do little but collect garbage
	collectedAt = 0.9  // of all data: the soft limit of the garbage collector
	yieldsUpTo  = 0.95 // of live data, while a run may still yield
)

// watchEvery is short against the time that it takes to fill the last part of the room.
const watchEvery = 20 * time.Millisecond

// Watch measures the memory of the process until ctx ends, and makes the garbage collector and
// Reserve respect its room. It calls exhausted, again and again, while the live data does not fit.
func Watch(ctx context.Context, exhausted func(error)) {
	machine, usersLimit := machineRoom(), debug.SetMemoryLimit(-1)
	process.measure = func() usage { return measure(machine) }
	go func() {
		current := usersLimit
		for ; ctx.Err() == nil; time.Sleep(watchEvery) {
			limit := min(usersLimit, process.measure().share(collectedAt))
			if limit != current { // setting it stops the world
				debug.SetMemoryLimit(limit)
				current = limit
			}
			if err := process.check(); err != nil {
				exhausted(err)
			}
		}
	}()
}

// usage is a measurement of the process.
type usage struct {
	room
	live int64 // bytes at the last garbage collection
	heap int64 // bytes now, with garbage
}

func measure(machine room) usage {
	samples := []metrics.Sample{
		{Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/heap/objects:bytes"},
		{Name: "/memory/classes/total:bytes"},
	}
	metrics.Read(samples)
	read := func(i int) int64 { return int64(samples[i].Value.Uint64()) }
	live, heap, mapped := read(0), read(1), read(2)
	if given := limits.Memory.Max(); given != limits.Off {
		return usage{room{bytes: given, bound: "--" + limits.Memory.Flag}, live, heap}
	}
	return usage{smaller(machine, addressRoom(mapped)), live, heap}
}
