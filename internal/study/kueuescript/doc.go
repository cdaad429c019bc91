// Package kueuescript writes the shell scripts that make and undo a change of Kueue's objects.
//
// A Plan says which fields change, from what to what. A script is that plan as a list of steps, followed
// by runtime.sh, which checks, saves, tries, makes and verifies the steps. Both scripts have the same
// runtime, and the undo has the steps reversed. They need only a POSIX shell, awk and kubectl.
// kustomize.go writes the same plan as patches for a repository.
package kueuescript
