// Package hardware says which nodes are in service, and how fast their GPU models are.
//
// A node is in service from its delivery to its retirement, also while it is down or cordoned. A spare never is:
// it only stands in for a node that is down, so it adds nothing to what can run at once. Every total that
// decides something, such as a default quota, the size of a Slurm block or a load, counts these nodes.
//
// The engine, the policies and the scenario share these facts, which are no part of the public API. sim.Config
// and sim.View therefore embed InConfig and InView, which have no exported member.
package hardware
