package param

import (
	"fmt"
	"strconv"
	"time"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/policies"
)

// Number is a parameter whose value is an int64.
type Number struct {
	policies.Param
	parse func(string) (int64, error)
}

// Get returns the value. It panics if the value does not pass Declaration.Check.
func (n Number) Get(s policies.Settings) int64 {
	value, err := n.parse(s.Get(n.Name))
	if err != nil {
		panic(fmt.Sprintf("policies: %s: %v", n.Name, err))
	}
	return value
}

func number(p policies.Param, parse func(string) (int64, error)) Number {
	p.Validate = func(s string) error { _, err := parse(s); return err }
	return Number{p, parse}
}

// Whole declares a whole number from least to most.
func Whole(name string, value, least, most int64, doc string) Number {
	p := policies.Param{Name: name, Default: fmt.Sprint(value), Doc: doc, Syntax: fmt.Sprintf("%d to %d", least, most)}
	return number(p, func(s string) (int64, error) {
		n, err := strconv.ParseInt(s, 10, 64)
		if err != nil || n < least || n > most {
			return 0, fmt.Errorf("%q: expected a whole number from %s", s, p.Syntax)
		}
		return n, nil
	})
}

// Duration declares a time from a second to a year. Get returns it in ns.
func Duration(name, value, doc string) Number {
	return number(policies.Param{Name: name, Default: value, Doc: doc, Syntax: "a duration"}, parseDuration)
}

func parseDuration(s string) (int64, error) {
	if d, err := clauses.ParseDuration(s); err == nil && d >= int64(time.Second) {
		return d, nil
	}
	return 0, fmt.Errorf("%q: expected a duration from 1s to 365d, such as 90s, 1h30m or 7d", s)
}
