// Package gangplan runs scenarios from Go programs, as `gangplan run` does: [Load] reads a scenario
// file and [Run] simulates it under each of its policies.
//
// A scenario can name every policy that was added with policies.Register before Load. Package
// cmd/gangplan/cli gives such a policy the whole command line, and policies/policytest checks it.
package gangplan
