// Package slurmsite holds the rules of a Slurm site in the form in which a scenario hands them to
// the policy slurm. Names are resolved to indexes, defaults are filled in, and times are ns from
// the start of the scenario.
package slurmsite
