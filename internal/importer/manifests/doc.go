// Package manifests turns rendered Kubernetes manifests, as Helm and Kustomize print them, into the queues and the
// policy of a scenario.
//
// Read brings the objects into a canonical form, in which order, layout and API version do not count. Site.Compare
// lists the fields in which two versions differ, and imports each with package kubernetes, on the same nodes and
// with the same jobs. No list says which fields are modelled: a change is simulated if making it alone changes the
// import. Outages, such as a changed immutable field, are found in the objects themselves: rules.go lists each kind with
// the releases that have it.
//
// Manifests without a scheduler stand for kube-scheduler if that ran the log (firstkueue.go). Its jobs name no queue, so
// Kueue manages only those whose namespace has a LocalQueue default (outside.go).
//
// A scenario that lists a policy of Kueue beside its manifests takes only Kueue's objects from them (onlykueue.go).
//
// A namespace's GPU quota stands in a ResourceQuota, an ElasticQuota, the max of a LimitRange or YuniKorn's
// annotation namespace.quota. A first limit is a cut, unless it comes in a new object for a namespace that
// has neither a queue nor logged jobs. So is a limit of zero on all its pods, Jobs, CPUs or memory. Order,
// layout and defaults are no change, and 5m equals 300s. But a label's value is text, which needs its quotes,
// and an empty label or quantity differs from none.
package manifests
