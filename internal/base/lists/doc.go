// Package lists has the operations on slices that package slices lacks. All keep the order of the
// elements and leave their input as it is. An empty result is nil.
package lists
