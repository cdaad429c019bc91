package clauses

import (
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// Clause is a name with arguments. Its getters record their keys and the first error for Err.
type Clause struct {
	Name  string
	args  map[string]string
	known []string
	err   error
}

const separators = ", \t\r\n"

var clause = regexp.MustCompile(`^("(?:[^"\\]|\\.)+"|[^\s,;()=]+)\s*(?:\(([^()]*)\))?`)

// IsSyntax reports whether a character cannot be part of a key, a value or a name without quotes.
func IsSyntax(c rune) bool {
	return unicode.IsSpace(c) || unicode.IsControl(c) || strings.ContainsRune(",;()=", c)
}

// formatName lets any name, such as that of a user's queue, come back from Parse as it is.
func formatName(name string) string { return text.QuoteIf(name, strings.ContainsFunc(name, IsSyntax)) }

func parseName(written string) string { return text.Unquoted(written) }

// Parse reads clauses with distinct names, separated by commas or white space. A name may be in double quotes.
func Parse(text string) (list []*Clause, err error) {
	seen := map[string]bool{}
	for text = strings.Trim(text, separators); text != ""; text = strings.TrimLeft(text, separators) {
		m := clause.FindStringSubmatch(text)
		if m == nil {
			return nil, fmt.Errorf("at %.30q: expected NAME or NAME(KEY=VALUE ...)", text)
		}
		c := &Clause{Name: parseName(m[1])}
		if seen[c.Name] {
			return nil, fmt.Errorf("%q is listed twice", c.Name)
		}
		for _, arg := range strings.Fields(m[2]) {
			key, value, _ := strings.Cut(strings.TrimRight(arg, ","), "=")
			if value == "" || strings.Contains(value, "=") || c.args[key] != "" {
				return nil, fmt.Errorf("%q of %q: expected KEY=VALUE, each key once, separated by spaces",
					arg, c.Name)
			}
			c.Set(key, value)
		}
		list, text, seen[c.Name] = append(list, c), text[len(m[0]):], true
	}
	return list, nil
}

// Format is the inverse of Parse.
func Format(list ...*Clause) string {
	texts := make([]string, len(list))
	for i, c := range list {
		var args []string
		for _, key := range slices.Sorted(maps.Keys(c.args)) {
			args = append(args, key+"="+c.args[key])
		}
		if texts[i] = formatName(c.Name); args != nil {
			texts[i] += "(" + strings.Join(args, " ") + ")"
		}
	}
	return strings.Join(texts, ", ")
}

// Set adds an argument, without the white space of its value. An empty value is left out.
func (c *Clause) Set(key string, value any) {
	if c.args == nil {
		c.args = map[string]string{}
	}
	if text := strings.Join(strings.Fields(fmt.Sprint(value)), ""); text != "" {
		c.args[key] = text
	}
}

// Err returns the first invalid value, or else a key that no getter asked for.
func (c *Clause) Err() error {
	for _, key := range slices.Sorted(maps.Keys(c.args)) {
		if c.err == nil && !slices.Contains(c.known, key) {
			return fmt.Errorf("%q has no setting %q: expected some of %s", c.Name, key, text.ListAndHint(key, c.known))
		}
	}
	return c.err
}

func (c *Clause) expect(ok bool, key, what string) {
	if !ok && c.err == nil {
		c.err = fmt.Errorf("%s of %q is %q: expected %s", key, c.Name, c.args[key], what)
	}
}

// Text returns an argument, or "".
func (c *Clause) Text(key string) string {
	c.known = lists.AppendNew(c.known, key)
	return c.args[key]
}

// Choice returns an argument that is one of the values, or "".
func (c *Clause) Choice(key string, values ...string) string {
	text := c.Text(key)
	c.expect(text == "" || slices.Contains(values, text), key, strings.Join(values, " or "))
	return text
}

// Enabled returns a boolean that is true by default.
func (c *Clause) Enabled(key string) bool { return c.Choice(key, "true", "false") != "false" }

// Number returns a number from least to 2^31, or the fallback.
func (c *Clause) Number(key string, fallback, least float64) float64 {
	if c.Text(key) == "" {
		return fallback
	}
	n, err := strconv.ParseFloat(c.args[key], 64)
	c.expect(err == nil && least <= n && n <= math.MaxInt32, key,
		fmt.Sprintf("a number from %.0f to %d", least, math.MaxInt32))
	return n
}

// Integer is Number for whole numbers.
func (c *Clause) Integer(key string, fallback, least int64) int64 {
	n := c.Number(key, float64(fallback), float64(least))
	c.expect(n == math.Trunc(n), key, "a whole number")
	return int64(n)
}

// Duration returns a positive duration in ns, or 0.
func (c *Clause) Duration(key string) int64 {
	if c.Text(key) == "" {
		return 0
	}
	d, err := ParseDuration(c.args[key])
	c.expect(err == nil && d > 0, key, "a positive duration such as 30s")
	return d
}

// ParseDuration is duration.Parse with the limit of policy parameters, a year.
func ParseDuration(text string) (int64, error) {
	const year = int64(365 * 24 * time.Hour)
	d, err := duration.Parse(text)
	if err != nil || d > year {
		return 0, fmt.Errorf("%q: expected a duration of at most 365d, such as 90s, 1h30m or 7d", text)
	}
	return d, nil
}

// Limits is an optional amount of each resource, in the units of topology.Resources.
type Limits [topology.NumResources]quota.Limit

// ResourceKeys names the resources in keys.
var ResourceKeys = [topology.NumResources]string{"gpu", "cpu", "memory", "pods"}

var (
	units    = [topology.NumResources]float64{topology.Milli, topology.Milli, 1, 1}
	suffixes = map[string]float64{"": 1, "m": 1e-3, "k": 1e3, "M": 1e6, "G": 1e9, "T": 1e12, "P": 1e15,
		"Ki": 1 << 10, "Mi": 1 << 20, "Gi": 1 << 30, "Ti": 1 << 40, "Pi": 1 << 50}
)

// Limits returns the quantities under the keys prefix.gpu, prefix.cpu and so on.
func (c *Clause) Limits(prefix string) (l Limits) {
	for r, name := range ResourceKeys {
		key := prefix + "." + name
		if text := c.Text(key); text != "" {
			digits := strings.TrimRight(text, "mkKMGTPi")
			n, err := strconv.ParseFloat(digits, 64)
			factor, ok := suffixes[text[len(digits):]]
			n = math.Round(n * factor * units[r])
			c.expect(err == nil && ok && 0 <= n && n <= 1<<60, key, "a quantity such as 8, 500m or 64Gi")
			l[r] = quota.Max(int64(n))
		}
	}
	return l
}

// SetLimits is the inverse of Limits.
func (c *Clause) SetLimits(prefix string, l Limits) {
	for r, name := range ResourceKeys {
		n, suffix := float64(l[r].N)/units[r], ""
		if name == "memory" && l[r].N%topology.GiB == 0 {
			n, suffix = n/topology.GiB, "Gi"
		}
		if l[r].Set {
			c.Set(prefix+"."+name, strconv.FormatFloat(n, 'f', -1, 64)+suffix)
		}
	}
}
