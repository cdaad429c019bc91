// Package stuck explains the gangs that are incomplete at one moment of a real cluster: what they hold, why
// their other pods have no node, and what would make room. It needs no history, and simulates nothing: the
// importer adds the obstacles that the model of the scheduler finds.
//
// Package kube decides which pods form a gang, and how many of them it needs. The importer of Slurm gives a pending job
// a pod for each node, and uses only the search for room.
package stuck
