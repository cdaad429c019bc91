// Package kubernetes converts kubectl output for nodes and Kueue objects into a scenario.
//
// Kubectl.Dump saves that output. Read loads a kube.Dump. New checks the references between objects, applies the defaults of
// Kueue's Configuration, and resolves the generated scenario, mapping errors back to the source
// objects. Each difference from the real cluster becomes a note. Inspect compares quota with
// capacity.
package kubernetes
