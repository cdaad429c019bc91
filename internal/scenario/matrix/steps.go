package matrix

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
)

// Steps lists the values of the field at path in an inclusive range, descending if from is greater
// than to. Bounds and step use scenario syntax; an empty step is 1 for integers. An unknown path is
// treated as a plain number. More than most values is an error.
func Steps(path, from, to, step string, most int) ([]string, error) {
	of := rangeTypeAt(path)
	if of == nil {
		of = reflect.TypeFor[float64]()
	}
	if !isNumber(of) {
		return nil, fmt.Errorf("%s is not a number: expected values with commas between them", path)
	}
	s := newScale(of, []string{from, to, step})
	if step == "" && (s.decimals > 0 || unitOf(of) != "") {
		return nil, fmt.Errorf("expected a step, as in %s..%s:STEP", from, to)
	}
	var amounts [3]int64
	for i, text := range []string{from, to, cmp.Or(step, "1")} {
		var err error
		if amounts[i], err = s.parse(text); err != nil {
			return nil, err
		}
	}
	lo, hi, by := min(amounts[0], amounts[1]), max(amounts[0], amounts[1]), amounts[2]
	switch {
	case by <= 0:
		return nil, fmt.Errorf("a step of %s: expected more than 0", step)
	case lo < 0 && hi > math.MaxInt64+lo || (hi-lo)/by >= int64(most):
		return nil, fmt.Errorf("more than %d values: %w", most, ErrTooManySteps)
	}
	var values []string
	for k := range (hi-lo)/by + 1 {
		x := lo + k*by
		if amounts[0] > amounts[1] {
			x = hi - k*by
		}
		values = append(values, s.write(x))
	}
	return slices.Clip(values), nil
}

// NumberOf parses a value of the field at path, in seconds or bytes where those units apply. It
// reports false if the value is not numeric.
func NumberOf(path, value string) (float64, bool) { return numberOf(rangeTypeAt(path), value) }

// ErrTooManySteps is wrapped by the error of Steps for a range with too many values.
var ErrTooManySteps = errors.New("expected a larger step")
