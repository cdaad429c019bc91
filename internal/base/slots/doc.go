// Package slots keeps state for the live jobs or pods of a run. Their indexes are dense over the
// whole trace, so an array of state would grow with the trace. A Table costs four bytes for an index
// that has no state, and reuses released slots, which are likely to be in the processor's cache.
package slots
