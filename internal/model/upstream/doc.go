// Package upstream has what gangplan knows of the releases of schedulers without simulating it: which feature gates each
// release of Kueue and of kube-scheduler accepts, and how an answer says that a release is not the simulated one.
package upstream
