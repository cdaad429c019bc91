// Package shortcut lets package kueue use the parts of package admission that only save time. They change no outcome of a cycle.
package shortcut
