// Package policytest checks the properties that every policy must have, as testing/fstest does for
// file systems. It runs the policy on the production engine and recounts nodes and ledger itself.
package policytest
