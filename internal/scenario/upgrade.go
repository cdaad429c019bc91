package scenario

import (
	"crypto/sha256"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// hadHash reports whether gangplan/v1alpha1 could have given the identity a hash.
//
// That version also hashed which corrections had changed the jobs of a log. They now always apply, and nothing records their
// effect, so every combination is tried. The checksum of the log and all other fields must still be the same.
func (id *identity) hadHash(hash string) bool {
	if id.Trace == nil {
		return false
	}
	trace := reflect.ValueOf(*id.Trace)
	before, after, _ := strings.Cut(canonicalText(reflect.ValueOf(*id)), canonicalText(trace))
	var fields []string
	for field, value := range trace.Fields() {
		if field.IsExported() && !isEmpty(value) {
			fields = append(fields, field.Name+":"+canonicalText(value)+",")
		}
	}

	for combination := range 1 << len(upgrade.HashedSwitches) {
		former := slices.Clone(fields)
		for bit, name := range upgrade.HashedSwitches {
			if combination&(1<<bit) != 0 {
				former = append(former, name+":true,")
			}
		}
		slices.Sort(former)
		encoded := before + "{" + strings.Join(former, "") + "}" + after
		if fmt.Sprintf("%x", sha256.Sum256([]byte(encoded))) == hash {
			return true
		}
	}
	return false
}

// WithFormerRatio returns a scenario with the uplinks that releases up to 0.17 gave the racks of a named profile, which were the
// narrowest of that profile. It returns nil if the scenario has no such guess.
func WithFormerRatio(s *Scenario) *file.File {
	if !s.Racks.IsGuessed || s.Racks.Oversubscription == usualRatio {
		return nil
	}
	ratio := 1.0
	for _, tier := range s.Config.Fabric.Profile().Tiers {
		ratio = max(ratio, tier.Oversubscription)
	}
	former, _ := s.file.With(generatedOverride(ratioField(s.Racks.Level), file.Inline(ratio))) // the field is there already
	return former
}
