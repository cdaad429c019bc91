package slurm

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// TRES is the trackable resources of a job, summed over its nodes.
type TRES struct {
	Nodes, GPUs, CPUs int64
	Memory            int64  // bytes
	GPUType           string // "" unless all GPUs are of one named type
	Shards            int64
	Billing           int64    // what fair share charges for each second; 0 if unknown
	Others            []string // the kinds of other resources that jobs wait for: gres/mps and license
}

// ParseTRES reads a list such as cpu=32,gres/gpu:h100=8,gres/gpu=8,mem=256G,node=2. The untyped
// count of GPUs includes the typed ones, which are summed only in its absence.
func ParseTRES(list string) (t TRES, err error) {
	var typed, typedShards, types int64
	for item := range strings.SplitSeq(list, ",") {
		name, value, ok := strings.Cut(strings.TrimSpace(item), "=")
		switch kind, isTyped := strings.CutPrefix(name, "gres/gpu:"); {
		case isTyped:
			var n int64
			n, ok = amount(value, 1, maxCount)
			typed, t.GPUType = typed+n, kind
			types++
		case name == "gres/shard":
			t.Shards, ok = amount(value, 1, maxCount)
		case strings.HasPrefix(name, "gres/shard:"):
			var n int64
			n, ok = amount(value, 1, maxCount)
			typedShards += n
		case name == "gres/mps":
			t.Others = append(t.Others, name)
		case strings.HasPrefix(name, "license/"):
			t.Others = append(t.Others, "license")
		case name == "gres/gpu":
			t.GPUs, ok = amount(value, 1, maxCount)
		case name == "node":
			t.Nodes, ok = amount(value, 1, maxCount)
		case name == "cpu":
			t.CPUs, ok = amount(value, 1, maxCount)
		case name == "billing":
			if n, isAmount := amount(value, 1, maxBytes); isAmount { // no job needs it, so a bad one is no error
				t.Billing = n
			}
		case name == "mem":
			t.Memory, ok = amount(value, mebibyte, maxBytes)
		}
		if !ok || tableread.Digits(name) {
			return t, fmt.Errorf("%s is not a TRES: expected one such as gres/gpu=8", decode.Quote(item))
		}
	}
	t.GPUs, t.Shards = cmp.Or(t.GPUs, typed), cmp.Or(t.Shards, typedShards)
	if types > 1 || typed < t.GPUs {
		t.GPUType = ""
	}
	return t, nil
}

const mebibyte, maxCount, maxBytes = 1 << 20, 1 << 30, 1 << 60

// amount reads a number with an optional binary suffix, without which it counts in unit.
func amount(s string, unit, most float64) (int64, bool) {
	if n := len(s) - 1; n > 0 {
		if i := strings.IndexByte("KMGTP", s[n]); i >= 0 {
			s, unit = s[:n], math.Ldexp(1, 10*(i+1))
		}
	}
	v, err := strconv.ParseFloat(s, 64)
	v = math.Round(v * unit)
	return int64(v), err == nil && v >= 0 && v <= most
}
