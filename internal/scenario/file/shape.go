package file

import (
	"fmt"
	"regexp"
	"strconv"
)

// Shape is a regular cluster: Hosts per rack, and GPUs per host.
type Shape struct{ Racks, Hosts, GPUs int64 }

// Total returns the GPUs of the cluster.
func (s Shape) Total() int64 { return s.Racks * s.Hosts * s.GPUs }

var shapePattern = regexp.MustCompile(`(?i)^(?:([1-9]\d{0,6})[x×])?([1-9]\d{0,6})[x×]([1-9]\d{0,3})$`)

// ParseShape reads the value of --nodes.
func ParseShape(s string) (Shape, error) {
	m := shapePattern.FindStringSubmatch(s)
	if m == nil {
		return Shape{}, fmt.Errorf("--nodes %q: expected NODESxGPUS such as 32x8, or RACKSxNODESxGPUS", s)
	}
	number := func(i int) int64 { n, _ := strconv.ParseInt(m[i], 10, 64); return max(1, n) }
	return Shape{number(1), number(2), number(3)}, nil
}

// IsSizeOf reports whether two shapes differ at most in their number of racks, or in the nodes of their only rack.
func (s Shape) IsSizeOf(other Shape) bool {
	haveOneRack := s.Racks == 1 && other.Racks == 1
	return s.GPUs == other.GPUs && (s.Hosts == other.Hosts || haveOneRack)
}
