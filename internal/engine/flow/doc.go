// Package flow is a flow-level network simulator, like SimGrid's. Between two events, which are
// the starts and ends of flows, every flow runs at its weighted max-min fair rate. It is exact but
// slow, so it serves small studies and validates the fluid model of package fabric.
//
// Bytes, bytes per second and picoseconds are integers. Rates round down, so that no link exceeds
// its capacity, and end times round up. A run can last about a hundred days.
package flow
