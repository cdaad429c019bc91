// Package moment restores one instant of a cluster in a short run, asks the policy why jobs wait then, and tries the
// changes that it suggests. The instant comes from a dump of a real cluster, or from a replay.
package moment
