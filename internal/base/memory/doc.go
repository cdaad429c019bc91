// Package memory keeps the process within the memory that it has.
//
// The memory of a run depends on its backlog, which is known only once it has been simulated. The
// package therefore acts on what it measures, in three steps. Runs start side by side only while
// their expected needs fit. If the heap fills all the same, one of them is abandoned and repeated
// later. If a single run fills it, the command ends with an error before the system kills it. None
// of this changes a result. A run that certainly cannot fit is refused before it starts. A large file
// is refused once its first part suggests that it cannot.
//
// Nothing is limited until Watch is called, which only the command does.
package memory
