// Package notice marks the assumptions and warnings that a reader must see before the numbers.
//
// A notice is a sentence with a fixed prefix. It travels in the lists of assumptions and warnings
// that traces, scenarios, run directories and sweeps already carry. Renderers move it to the top.
package notice
