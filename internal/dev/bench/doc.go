// Bench measures whole runs of gangplan, optionally in alternation with a build of another commit.
// `make bench` runs it from the top of the repository; CONTRIBUTING.md describes its output.
package main
