package sim_test

import (
	"fmt"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/workloads"
)

// line is one line of a command's input: a name, or a range of names like n1..n4, and
// key=value words.
type line struct {
	t     *testing.T
	text  string
	names []string
	given map[string]string
}

func inputLines(t *testing.T, d *datadriven.TestData) []*line {
	var ls []*line
	for text := range strings.SplitSeq(d.Input, "\n") {
		if words := strings.Fields(text); len(words) > 0 {
			l := &line{t: t, text: text, names: expand(words[0]), given: map[string]string{}}
			l.read(words[1:])
			ls = append(ls, l)
		}
	}
	return ls
}

var span = regexp.MustCompile(`^(.*?)(\d+)\.\.(\d+)$`)

// expand turns n1..3 into n1 n2 n3.
func expand(name string) []string {
	m := span.FindStringSubmatch(name)
	if m == nil {
		return []string{name}
	}
	from, _ := strconv.Atoi(m[2])
	to, _ := strconv.Atoi(m[3])
	var names []string
	for i := from; i <= to; i++ {
		names = append(names, m[1]+strconv.Itoa(i))
	}
	return names
}

func (l *line) read(words []string) {
	for _, w := range words {
		k, v, ok := strings.Cut(w, "=")
		if _, twice := l.given[k]; !ok || twice {
			l.t.Fatalf("%s: %q: expected key=value, once", l.text, w)
		}
		l.given[k] = v
	}
}

// get consumes a key's value; done fails if any key is left.
func (l *line) get(key, otherwise string) string {
	v, ok := l.given[key]
	if !ok {
		return otherwise
	}
	delete(l.given, key)
	return v
}

func (l *line) done() {
	for k := range l.given {
		l.t.Fatalf("%s: unknown word %q", l.text, k)
	}
}

func (l *line) int(key string, otherwise int) int {
	v := l.get(key, "")
	if v == "" {
		return otherwise
	}
	n, err := strconv.Atoi(v)
	l.check(err)
	return n
}

func (l *line) float(key string) float64 {
	x, err := strconv.ParseFloat(l.get(key, ""), 64)
	l.check(err)
	return x
}

func (l *line) delay(key string) workloads.Delay {
	if given := l.get(key, ""); given != "" {
		return workloads.DelayOf(l.duration(given))
	}
	return 0
}

func (l *line) time(key string, otherwise int64) int64 {
	if v := l.get(key, ""); v != "" {
		return l.duration(v)
	}
	return otherwise
}

func (l *line) duration(text string) int64 {
	d, err := time.ParseDuration(text)
	l.check(err)
	return int64(d)
}

// milli reads a number of GPUs, which may be a fraction.
func (l *line) milli(text string) int64 {
	x, err := strconv.ParseFloat(text, 64)
	l.check(err)
	return int64(x*1000 + 0.5)
}

func (l *line) check(err error) {
	if err != nil {
		l.t.Fatalf("%s: %v", l.text, err)
	}
}

// seconds prints nanoseconds as seconds, exactly.
func seconds(ns int64) string { return decimal(big.NewInt(ns), 9) + "s" }

// gpuSeconds prints milli-GPU x ns as GPU-seconds, exactly.
func gpuSeconds(u ledger.Uint128) string {
	n := new(big.Int).Lsh(new(big.Int).SetUint64(u.Hi), 64)
	return decimal(n.Or(n, new(big.Int).SetUint64(u.Lo)), 12)
}

// decimal prints n / 10^places without trailing zeros.
func decimal(n *big.Int, places int) string {
	digits := fmt.Sprintf("%0*s", places+1, n.String())
	whole, part := digits[:len(digits)-places], strings.TrimRight(digits[len(digits)-places:], "0")
	if part == "" {
		return whole
	}
	return whole + "." + part
}
