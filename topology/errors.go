package topology

import "fmt"

// NodeError reports an invalid node. The caller maps Index to a file position.
type NodeError struct {
	Index   int    // position in the list given to Build
	Name    string // the node's name, possibly empty
	Field   string // "name", "path", a level's name, or a resource's name
	Problem string
}

// Error implements error.
func (e *NodeError) Error() string {
	return fmt.Sprintf("node %d (%q): %s: %s", e.Index, e.Name, e.Field, e.Problem)
}

// FieldError reports an invalid level list, Synthetic field or Multiply factor.
type FieldError struct {
	Field   string // "levels", "counts", "nodes", "gpus", "cpu", "memory", "scale", or a level's name
	Problem string
}

// Error implements error.
func (e *FieldError) Error() string { return e.Field + ": " + e.Problem }
