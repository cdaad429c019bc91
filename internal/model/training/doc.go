// Package training derives the exchanges of a training step from a model and a gang, and the step's
// ideal time on a fabric. docs/concepts/parallelism.md has the formulas.
package training
