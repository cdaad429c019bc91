// Package manifests turns rendered Kubernetes manifests, as Helm and Kustomize print them, into the queues and the
// policy of a scenario.
//
// Read brings the objects into a canonical form, in which order, layout and API version do not count. Site.Compare
// lists the fields in which two versions differ, and imports each with package kubernetes, on the same nodes and
// with the same jobs. No list says which fields are modelled: a change is simulated if making it alone changes the
// import. Outages, such as a changed immutable field, are found in the objects themselves: rules.go lists each kind with
// the releases that have it.
package manifests
