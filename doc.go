// Package gangplan runs scenarios from Go programs: [Load] reads a scenario file, and [Run] simulates it
// under each of its policies. The command `gangplan init` makes a scenario from a job log. Sweeps and
// plans have no Go function, so run their commands with `-o json`.
//
// A scenario can name every policy that was added with policies.Register before Load. Package
// cmd/gangplan/cli gives such a policy the whole command line, and policies/policytest checks it.
package gangplan
