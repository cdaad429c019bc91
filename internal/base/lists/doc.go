// Package lists has the operations on slices and maps that the standard library lacks. All keep the order of the
// elements and leave their input as it is. An empty result is nil.
package lists
