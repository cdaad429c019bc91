// Package kustomize writes changes of Kubernetes objects as a Kustomize component, and edits the configurations
// that ConfigMaps hold as text.
package kustomize
