// Package labels names the labels with which gangplan marks jobs and nodes for its own use. A label follows its
// owner through every copy, and adds nothing to the public API. No label of Kubernetes has a space, so no selector
// sees these.
package labels
