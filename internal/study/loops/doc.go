// Package loops finds a setting that ends a loop of evictions.
//
// The engine finds the loop (sim.Loop). This package replays the same jobs under each setting that could end it, and returns the
// first setting that does. settings.go lists the settings, with the smallest change first.
package loops
