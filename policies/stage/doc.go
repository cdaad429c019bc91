// Package stage forwards to the packages tas, queue and plugins.
//
// Deprecated: import those packages.
package stage
