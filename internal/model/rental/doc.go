// Package rental describes pools of rented nodes, and the time for which their nodes are billed. A
// scenario states the pools, the engine runs them, and package metrics prices them.
package rental
