package main

import (
	"fmt"
	"os"
	"runtime"
	"sync"
	"testing"
)

func addressBytes(t *testing.T) int {
	t.Helper()
	statm, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		t.Fatal(err)
	}
	var pages int
	if _, err := fmt.Sscan(string(statm), &pages); err != nil {
		t.Fatal(err)
	}
	return pages * os.Getpagesize()
}

func TestThreadsTakeFewAddresses(t *testing.T) {
	const threads = 64
	before := addressBytes(t)
	var started sync.WaitGroup
	started.Add(threads)
	for range threads {
		go func() {
			runtime.LockOSThread()
			started.Done()
			<-t.Context().Done()
		}()
	}
	started.Wait()
	if each := (addressBytes(t) - before) / threads; each > 6<<20 {
		t.Errorf("a thread takes %d MiB of the address space", each>>20)
	}
}
