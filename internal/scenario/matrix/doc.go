// Package matrix reads studies: a scenario with axes, whose points are overrides of its fields. A cell
// takes one point of each axis. The package also reads the study of fragmentation, and expands the
// ranges that flags give.
package matrix
