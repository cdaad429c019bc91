// Package probe connects the conformance suites with the Volcano and YuniKorn controllers.
// Recordings have inputs that a trace cannot express, and outputs that the engine does not keep.
package probe
