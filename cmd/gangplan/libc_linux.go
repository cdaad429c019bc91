package main

// This file is part only of a build with cgo, in which the C library starts the threads of the Go
// runtime. For each of them glibc reserves 64 MiB of addresses for malloc and 8 MiB for a stack, which
// Go hardly uses. Under `ulimit -v` a few threads would take what the jobs need. The runtime starts
// threads before any Go code runs, so the settings are made in a constructor.

/*
#define _GNU_SOURCE
#include <pthread.h>

#ifdef __GLIBC__
#include <malloc.h>

__attribute__((constructor)) static void spareAddresses(void) {
	mallopt(M_ARENA_MAX, 1);
#if __GLIBC_PREREQ(2, 18)
	pthread_attr_t threads;
	if (pthread_attr_init(&threads) == 0) {
		pthread_attr_setstacksize(&threads, 1 << 20);
		pthread_setattr_default_np(&threads);
		pthread_attr_destroy(&threads);
	}
#endif
}
#endif
*/
import "C"
