// Package decode walks YAML nodes into Go values and reports errors with their position.
//
// Documents parses text into yaml.v3 nodes. A Walker follows those nodes, tracks the Path of the
// current value, bounds alias expansion and rejects duplicate keys. Fields lists the tagged fields
// of a struct. After decoding, Find maps a Path back to a node, so that semantic checks can report
// a line and a column too.
//
// Parsed nodes take thirty times the bytes of their text. Documents therefore parses long lists in
// pieces, and a Packer keeps their items in a compact form, which Resolve opens as it does an alias.
//
// Schema rules belong to the callers: internal/scenario rejects nulls, merge keys and unknown
// fields, while internal/kube accepts what the Kubernetes API server accepts.
package decode
