// Package limits is the table of input sizes that gangplan accepts. A limit turns an input that
// would exhaust memory into an error; it never changes the result of an accepted input.
//
// Limits apply to the whole process, like the memory that they protect. The command sets them
// from its flags. A program that imports the public packages has no such flags, so most limits
// are off until they are set.
package limits
