// Command apiuses prints a Go file that uses every exported name of some packages with its exact
// type. Generated from a release and compiled against the current code, the file settles what
// apidiff cannot: apidiff reports a type that moved behind an alias as changed, and then no longer
// checks its fields and methods.
//
// The arguments are import paths. Standard input has a line "PATH EXPORTFILE" for each package and
// its dependencies, as `go list -export -deps` can print them.
package main
