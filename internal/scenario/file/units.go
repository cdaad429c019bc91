package file

import (
	"errors"
	"fmt"
	"math"
	"math/bits"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/workloads"
)

// Duration is a time in ns. It is written as Go writes it (1h30m, 500ms), also with days
// and weeks (7d, 2w) or words (90 min), or as a number of seconds (90, 0.5).
type Duration int64

// Milli counts thousandths of a GPU or core. It is written as a Kubernetes quantity: 8,
// 0.5 or 500m.
type Milli int64

// Bytes is an amount of memory. It is written as a Kubernetes quantity: 96Gi or 1T.
type Bytes int64

// NeverReady is how many pods of a set, the last ones, never become ready.
type NeverReady int32

// AllPods is written as true.
const AllPods NeverReady = -1

// Share is a number of pods, or, below zero, a percentage of them. It is written as 2 or 50%.
type Share int32

// Textual is a type that is parsed from one scalar.
type Textual interface {
	Description() string // with an article and an example
	FromText(s string) error
}

// Description implements Textual.
func (*Duration) Description() string { return "a duration such as 90, 5m, 1h30m or 7d" }

// Description implements Textual.
func (*Milli) Description() string { return "a quantity such as 8, 0.5 or 500m" }

// Description implements Textual.
func (*Bytes) Description() string { return "an amount of memory such as 96Gi" }

// Description implements Textual.
func (*NeverReady) Description() string { return "true or a number of pods" }

// Description implements Textual.
func (*Share) Description() string { return "a number of pods or a percentage such as 50%" }

// FromText implements Textual.
func (s *Share) FromText(text string) error {
	number, percent := strings.CutSuffix(text, "%")
	most := int64(workloads.MaxPods)
	if percent {
		most = 100
	}
	n, err := strconv.ParseInt(number, 10, 64)
	if err != nil || n < 0 || n > most || !IsDecimal(number) {
		return fmt.Errorf("%s: expected %s", decode.Quote(text), s.Description())
	}
	if *s = Share(n); percent {
		*s = -*s
	}
	return nil
}

// QuantityUnits are the usual suffixes of a Kubernetes quantity.
var QuantityUnits = []string{"m", "", "k", "M", "G", "T", "P", "E", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"}

// TimeUnits are the names of the units of a Duration.
var TimeUnits = func() (names []string) {
	for _, u := range duration.Units {
		names = append(names, u.Names...)
	}
	return names
}()

// maxText bounds the length of a number; longer ones cannot fit an int64.
const maxText = 64

// FromText implements Textual.
func (d *Duration) FromText(s string) error {
	ns, err := duration.ParseExact(s)
	if err != nil {
		return d.explain(s, err)
	}
	*d = Duration(ns)
	return nil
}

// ParseDuration parses the syntax described at Duration.
func ParseDuration(s string) (Duration, error) {
	var d Duration
	err := d.FromText(s)
	return d, err
}

func (d *Duration) explain(s string, err error) error {
	switch err {
	case duration.ErrTooLong:
		return fmt.Errorf("%s is too long: expected at most 100 years", decode.Quote(s))
	case duration.ErrTooFine:
		return fmt.Errorf("%s is not a whole number of nanoseconds", decode.Quote(s))
	case duration.ErrNegative:
		return fmt.Errorf("%s is negative: expected 0 or more", decode.Quote(s))
	}
	hint := ""
	if syntax, ok := errors.AsType[*duration.SyntaxError](err); ok {
		hint = unitHint(syntax.Unit, TimeUnits)
	}
	return fmt.Errorf("%s: expected %s%s", decode.Quote(s), d.Description(), hint)
}

// String writes the duration in its largest units.
func (d Duration) String() string {
	if d < 0 {
		return "-" + Duration(-max(d, -math.MaxInt64)).String()
	}
	var b strings.Builder
	for _, u := range slices.Backward(duration.Units) {
		name := u.Names[0]
		if name == "w" || name == "us" {
			continue // weeks and microseconds are read, but not written
		}
		if n := int64(d) / u.Length; n > 0 {
			b.WriteString(strconv.FormatInt(n, 10) + name)
			d -= Duration(n * u.Length)
		}
	}
	if b.Len() == 0 {
		return "0s"
	}
	return b.String()
}

// FromText implements Textual.
func (m *Milli) FromText(s string) error {
	n, isRounded, err := quantity(s, resource.Milli, m.Description())
	if isRounded {
		return fmt.Errorf("%s is finer than a thousandth", decode.Quote(s))
	}
	*m = Milli(n)
	return err
}

// FromText rounds to a byte, and rejects amounts below 1Mi, which indicate a forgotten unit.
func (b *Bytes) FromText(s string) error {
	const mebi = 1 << 20
	n, _, err := quantity(s, 0, b.Description())
	if err == nil && n > 0 && n < mebi {
		err = fmt.Errorf("%s is no more than %d B: expected a unit, as in 96Gi", decode.Quote(s), n)
	}
	*b = Bytes(n)
	return err
}

// FromText implements Textual.
func (n *NeverReady) FromText(s string) error {
	switch s {
	case "true", "True", "TRUE":
		*n = AllPods
		return nil
	case "false", "False", "FALSE":
		*n = 0
		return nil
	}
	v, err := strconv.ParseUint(s, 10, 31)
	if err != nil {
		return fmt.Errorf("%s: expected %s", decode.Quote(s), n.Description())
	}
	*n = NeverReady(v)
	return nil
}

// quantityForm keeps from the library a unit without a number, which it reads as 0, and a long exponent, on which it hangs.
var quantityForm = regexp.MustCompile(`^-?\d{1,32}(?:\.\d{1,32})?(?:[eE][-+]?\d\d?|(\D*))$`)

// quantity reads a Kubernetes quantity in steps of a scale. Like Kubernetes, it rounds up.
func quantity(s string, step resource.Scale, description string) (n int64, isRounded bool, err error) {
	parts := quantityForm.FindStringSubmatch(s)
	if parts == nil {
		return 0, false, fmt.Errorf("%s: expected %s", decode.Quote(s), description)
	}
	q, err := resource.ParseQuantity(s)
	switch {
	case err != nil:
		return 0, false, fmt.Errorf("%s: expected %s%s", decode.Quote(s), description, unitHint(parts[1], QuantityUnits))
	case q.Sign() < 0:
		return 0, false, fmt.Errorf("%s is negative: expected 0 or more", decode.Quote(s))
	case q.Cmp(*resource.NewScaledQuantity(workloads.MaxQuantity, step)) > 0:
		return 0, false, fmt.Errorf("%s is too large", decode.Quote(s))
	}
	isExact := q.RoundUp(step)
	return q.ScaledValue(step), !isExact, nil
}

// IsDecimal reports whether s is digits, or digits, a point and digits, and not too long.
func IsDecimal(s string) bool {
	whole, fraction, point := strings.Cut(s, ".")
	isDigits := func(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }
	return len(s) <= maxText && isDigits(whole) && (!point || isDigits(fraction))
}

// unitHint suggests a unit. A single letter is one edit from any other, so only its case is
// corrected.
func unitHint(unit string, units []string) string {
	var names []string
	for _, name := range units {
		if name == unit || unit == "" {
			return ""
		}
		if len([]rune(unit)) > 1 || strings.EqualFold(name, unit) {
			names = append(names, name)
		}
	}
	return text.Hint(unit, names)
}

// Interval is a Duration, or the word optimal.
type Interval int64

// Optimal is the Interval that loses least time to checkpoints and failures together.
const Optimal Interval = math.MaxInt64

// Description implements Textual.
func (*Interval) Description() string { return "a duration such as 30m, or optimal" }

// FromText implements Textual.
func (i *Interval) FromText(s string) error {
	if s == "optimal" {
		*i = Optimal
		return nil
	}
	d, err := ParseDuration(s)
	if *i = Interval(d); err != nil {
		return fmt.Errorf("%w, or optimal", err)
	}
	return nil
}

// String writes the interval as a scenario does.
func (i Interval) String() string {
	if i == Optimal {
		return "optimal"
	}
	return Duration(i).String()
}

// String writes an amount of memory in the largest unit that leaves it whole.
func (b Bytes) String() string {
	units := []string{"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"}
	i := 0
	if b != 0 {
		i = min(bits.TrailingZeros64(uint64(b))/10, len(units)-1)
	}
	return strconv.FormatInt(int64(b)>>(10*i), 10) + units[i]
}

// Amount is a whole number of an extended resource. It is written as a Kubernetes quantity.
type Amount int64

// Description implements Textual.
func (*Amount) Description() string { return "a whole amount such as 2 or 100Gi" }

// FromText implements Textual.
func (a *Amount) FromText(s string) error {
	n, isRounded, err := quantity(s, 0, a.Description())
	if isRounded {
		return fmt.Errorf("%s is finer than one", decode.Quote(s))
	}
	*a = Amount(n)
	return err
}
