// Package upgrade gives a file of gangplan/v1alpha1 the form of gangplan/v1 as it is read. It never writes a file.
//
// No other package knows of an earlier form. Behind this one, an absent value means "not measured", and never "old".
// It works on YAML nodes and JSON trees, and imports none of today's types, so its names and phrases are frozen.
//
// Fifteen releases wrote v1alpha1, and no file says which of them did. Each step therefore recognises its old shape, and
// does nothing to any other. A later change of meaning raises the version, and adds a step. Three steps work on
// gangplan/v1: opening.go gives typed keys to words that a page used to search, kueue.go names a run's release of Kueue, and
// nativegang.go the rules that a run of native-gang had.
package upgrade
