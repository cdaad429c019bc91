// Package cli is the command tree of gangplan. A program that registers a policy of its own and
// then calls [Main] has every command with that policy, as an out-of-tree kube-scheduler plugin
// has with app.NewSchedulerCommand.
//
// Each command is one file that parses flags, calls an internal package and prints the result.
package cli
