// Package clusters is the stage that builds the nodes of a scenario: from a list, a synthetic
// description or a file, then scaled, and with spares. Later stages find nodes and levels through it.
package clusters
