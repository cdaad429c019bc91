// Package nativegang is kube-scheduler in a cluster where every job asks for Kubernetes' own gang scheduling. Its rules for 1.37
// are compared with recordings. Those for 1.35 and 1.36 are read from the source, and those for 1.38 from the documentation.
package nativegang
