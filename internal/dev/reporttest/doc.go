// Package reporttest provides golden files and small simulation results to tests of output.
package reporttest
