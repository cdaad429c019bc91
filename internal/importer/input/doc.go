// Package input turns what a user gives to a command into scenario files: today's cluster, and the same with the
// what-ifs. Every command loads its input here, so that equal flags mean the same cluster in all of them.
package input
