// Package shortcut lets package kueue use the parts of package admission that only save time, and
// keeps them out of the public API. They change no outcome of a cycle.
package shortcut
