// Package userlimit describes the most GPUs that each user may have at once. A scenario states those limits, the engine and the
// Slurm policies keep to them, and the audit tells the waiting at them from other waiting.
package userlimit
