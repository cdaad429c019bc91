package scenario

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology/fabric"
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

// FormerNetworks returns the changes that give a scenario each of the networks that releases up to 0.17 may have guessed in place of its own. They
// hashed no flows, and gave the racks 4:1, or the narrowest ratio of a named profile. It returns nil if no ratio is a guess.
func FormerNetworks(f *file.File) (former [][]file.Override) {
	if f.Fabric == nil {
		return nil
	}
	profile, _ := fabric.Lookup(f.Fabric.Profile)
	narrowest := 1.0
	for _, tier := range profile.Tiers {
		narrowest = max(narrowest, tier.Oversubscription)
	}

	for _, level := range slices.Sorted(maps.Keys(f.Fabric.Levels)) {
		if !guessesRatio(f, level) {
			continue
		}
		for _, ratio := range []float64{4, narrowest} {
			var guess networkGuess
			guess.guess(ratioField(level), file.Inline(ratio))
			if f.Guesses(file.FlowsField) {
				guess.set(file.FlowsField, "null")
			}
			former = append(former, guess.overridesOf(f))
		}
	}
	return former
}
