// Package obstacle describes what keeps a job waiting, in the terms of its scheduler: a limit that it would exceed, a
// topology domain that it lacks, or the rule that spares a job that it might otherwise preempt. The policies report
// obstacles through sim.View.Obstacles, and package moment tries the changes that they suggest.
package obstacle
