// Package tier groups jobs by their priority, and names each group after the class, the QOS or the partition of its jobs.
package tier
