// Package holders has what the Binders share when they report obstacles: the jobs that are in a pod's way, and the
// changes that they suggest.
package holders
