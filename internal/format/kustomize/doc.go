// Package kustomize writes changes of Kubernetes objects as a Kustomize component, and edits and redacts the
// configurations that ConfigMaps hold as text.
package kustomize
