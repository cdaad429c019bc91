// Package obstacle words the reasons for which a scheduler can never start a job, so that the verdict
// never_fits reads the same under every policy.
package obstacle
