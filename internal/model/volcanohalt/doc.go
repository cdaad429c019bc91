// Package volcanohalt finds the hierarchies of queues on which Volcano 1.11 to 1.13 starts no job at all.
//
// With enableHierarchy, the plugin capacity compares each queue with its parent in every session, in
// checkHierarchicalQueue. The webhook of those releases does not, so one accepted Queue, or one lost GPU, makes the plugin
// reject the jobs of every queue. From 1.14 on, the plugin only warns. The gate, a dump and the advice all ask here.
package volcanohalt
