package clauses

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Form says how the text of a parameter packs several values.
type Form uint8

// The forms, each with an example of its canonical text.
const (
	Single      Form = iota // one value
	Names                   // enqueue, allocate
	Pairs                   // cpu=1,gpu=5
	SpacedPairs             // cpu=1 gpu=5
	Queues                  // prod, research(capability.gpu=16 weight=2)
	QueueTree               // root.lab(max.gpu=48), root.lab.vision
	Tiers                   // priority, gang(enablePreemptable=false); drf
)

// FromQuota is the argument of a queue that keeps the settings derived from its quota, so that its
// other arguments change only what they name.
const FromQuota = "fromQuota"

// Packing describes a parameter that a scenario may also write as a YAML list or mapping.
type Packing struct {
	Form  Form
	Empty string // the text that an empty value stands for, if any
}

// IsPairs reports whether the form is a set of keys with values.
func (f Form) IsPairs() bool { return f == Pairs || f == SpacedPairs }

// Unpack splits text into groups of clauses. Only Tiers has more than one group. Pairs are the
// arguments of a single clause without a name. The form must not be Single.
func (f Form) Unpack(text string) ([][]*Clause, error) {
	if f.IsPairs() {
		pairs, err := parsePairs(text)
		return [][]*Clause{{pairs}}, err
	}
	parts := []string{text}
	if f == Tiers {
		parts = strings.Split(text, ";")
	}
	var groups [][]*Clause
	for _, part := range parts {
		list, err := Parse(part)
		if err != nil {
			return nil, err
		}
		groups = append(groups, list)
	}
	return groups, nil
}

// parsePairs lets the last value of a repeated key win, as feature gates do.
func parsePairs(text string) (*Clause, error) {
	pairs := &Clause{}
	for pair := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		key, value, _ := strings.Cut(pair, "=")
		if key == "" || value == "" {
			return nil, fmt.Errorf("%q: expected KEY=VALUE", pair)
		}
		pairs.Set(key, value)
	}
	return pairs, nil
}

// Pack is the inverse of Unpack. It sorts keys, and keeps the order of clauses.
func (f Form) Pack(groups [][]*Clause) string {
	if f.IsPairs() {
		return f.packPairs(groups[0][0])
	}
	texts := make([]string, len(groups))
	for i, list := range groups {
		texts[i] = Format(list...)
	}
	return strings.Join(texts, "; ")
}

func (f Form) packPairs(c *Clause) string {
	var pairs []string
	for _, key := range c.Keys() {
		pairs = append(pairs, key+"="+c.args[key])
	}
	if f == SpacedPairs {
		return strings.Join(pairs, " ")
	}
	return strings.Join(pairs, ",")
}

// Canonical returns the one spelling of a valid text. It returns other texts unchanged.
func (f Form) Canonical(text string) string {
	if f == Single {
		return text
	}
	groups, err := f.Unpack(text)
	if err != nil {
		return text
	}
	return cmp.Or(f.Pack(groups), text) // a blank text must not become the empty one, a default
}

// Keys returns the keys of the arguments: numbers in ascending order, then names alphabetically.
func (c *Clause) Keys() []string {
	keys := slices.Sorted(maps.Keys(c.args))
	rank := func(key string) uint64 {
		n, err := strconv.ParseUint(key, 10, 32)
		if err != nil {
			return 1 << 32
		}
		return n
	}
	slices.SortStableFunc(keys, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
	return keys
}

// Delete removes an argument.
func (c *Clause) Delete(key string) { delete(c.args, key) }

// Or returns l, with the limits of fallback for the resources that it leaves unset.
func (l Limits) Or(fallback Limits) Limits {
	for r := range l {
		if !l[r].Set {
			l[r] = fallback[r]
		}
	}
	return l
}
