// Package holders has what the policies share when they report obstacles: the jobs that are in a pod's way, the domain
// that a gang lacks, and the changes that they suggest.
package holders
