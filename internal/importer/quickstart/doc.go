// Package quickstart makes a scenario for a user who has written none.
//
// Flags and importers give overrides of one commented template, scenario.yaml, so `run --trace`
// runs exactly what `init` writes.
package quickstart
