// Package stage holds what the stages of resolving a scenario share: the Report of their errors and
// notes, and the Files that they read.
package stage
