package verify

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// jsonObject is a JSON object of a recording or of the answer to it.
type jsonObject = map[string]any

// asJSON writes a value with the keys of its maps sorted.
func asJSON(v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		return err.Error()
	}
	return string(b)
}

// fieldsOf writes an answer as the recorded cases do.
func fieldsOf(answer any) (fields jsonObject) {
	if written := asJSON(answer); json.Unmarshal([]byte(written), &fields) != nil {
		return jsonObject{"error": written}
	}
	return fields
}

// compareFields compares two objects field by field, as JSON. Empty and absent values are equal.
func compareFields(id string, want, got jsonObject) Outcome {
	isEmpty := func(written string) bool { return written == "null" || written == "[]" || written == "{}" }
	keys := slices.AppendSeq(slices.Collect(maps.Keys(want)), maps.Keys(got))
	slices.Sort(keys)

	right, wrong := jsonObject{}, jsonObject{}
	var differences []string
	for _, key := range slices.Compact(keys) {
		a, b := asJSON(want[key]), asJSON(got[key])
		if a == b || isEmpty(a) && isEmpty(b) {
			continue
		}
		right[key], wrong[key] = want[key], got[key]
		differences = append(differences, fmt.Sprintf("%s: want %s, got %s", key, a, b))
	}
	if differences == nil {
		return Outcome{ID: id, Verdict: Equal}
	}
	return Outcome{ID: id, Verdict: Outside, Reason: strings.Join(differences, "; "), Want: right, Got: wrong}
}

// outcomeOfMisses is that of a whole run, which is within its tolerances unless something has missed what is wanted.
func outcomeOfMisses(id string, basis Basis, want any, misses []string) Outcome {
	if misses == nil {
		return Outcome{ID: id, Verdict: Within, Basis: basis}
	}
	return Outcome{ID: id, Verdict: Outside, Basis: basis, Reason: strings.Join(misses, "; "), Want: want, Got: misses}
}

// compareRecorded compares an answer with a recording in which null stands for any value.
func compareRecorded(id, path string, want, got any) Outcome {
	if d := recordedDifference(path, want, got); d != "" {
		return Outcome{ID: id, Verdict: Outside, Reason: d, Want: want, Got: got}
	}
	return Outcome{ID: id, Verdict: Equal}
}

// recordedDifference describes the first difference. Recordings round numbers to 0.001.
func recordedDifference(path string, want, got any) string {
	switch w := want.(type) {
	case nil:
		return ""
	case jsonObject:
		if g, ok := got.(jsonObject); ok && len(g) == len(w) {
			first := ""
			for _, key := range slices.Sorted(maps.Keys(w)) {
				first = cmp.Or(first, recordedDifference(path+"."+key, w[key], g[key]))
			}
			return first
		}
	case []any:
		if g, ok := got.([]any); ok && len(g) == len(w) {
			first := ""
			for i := range w {
				first = cmp.Or(first, recordedDifference(fmt.Sprintf("%s[%d]", path, i), w[i], g[i]))
			}
			return first
		}
	case float64:
		if g, ok := got.(float64); ok && math.Abs(g-w) <= 0.001 {
			return ""
		}
	default:
		if want == got {
			return ""
		}
	}
	return fmt.Sprintf("%s is %v, recorded %v", path, got, want)
}

// increment adds one to the number at a path of keys, and creates the objects on the way.
func increment(o jsonObject, keys ...string) {
	if len(keys) == 1 {
		n, _ := o[keys[0]].(float64)
		o[keys[0]] = n + 1
		return
	}
	if o[keys[0]] == nil {
		o[keys[0]] = jsonObject{}
	}
	increment(o[keys[0]].(jsonObject), keys[1:]...)
}

// recordedUnits gives a recording's name and unit of each resource.
type recordedUnits [topology.NumResources]struct {
	name string
	unit int64
}

func (u *recordedUnits) limits(amounts map[string]int64) (l clauses.Limits) {
	for r := range u {
		n, ok := amounts[u[r].name]
		l[r] = quota.Limit{N: n * u[r].unit, Set: ok}
	}
	return l
}

func (u *recordedUnits) resources(amounts map[string]int64) (sum topology.Resources) {
	for r, l := range u.limits(amounts) {
		sum[r] = l.N
	}
	return sum
}

// checkedPolicy builds a policy from parameters that come from a case.
func checkedPolicy(d policies.Declaration, params map[string]string) (sim.Policy, error) {
	for _, name := range slices.Sorted(maps.Keys(params)) {
		if err := d.Check(name, params[name]); err != nil {
			return sim.Policy{}, err
		}
	}
	return d.New(params), nil
}

// recordedSuite returns the Run function of a suite with one case of type C per line. more has further shipped files, which
// must be gzipped like the first.
func recordedSuite[C any](shipped []byte, check func(*C) (Outcome, error), more ...[]byte) func(Options) ([]Outcome, error) {
	return func(o Options) (out []Outcome, _ error) {
		err := eachCase(o.Cases, slices.Concat(shipped, slices.Concat(more...)), &out, decoding(func(c *C) error {
			outcome, err := check(c)
			if err == nil {
				out = append(out, outcome)
			}
			return err
		}))
		return out, err
	}
}

// maxCasePods bounds a PodSet of a case, so that a wrong count cannot exhaust memory.
const maxCasePods = 100_000

// writeDump writes the files that a case has recorded into a folder.
func writeDump[Text ~string | ~[]byte](dir string, dump map[string]Text) error {
	for name, content := range dump {
		if name != filepath.Base(name) || !filepath.IsLocal(name) {
			return fmt.Errorf(`%q in "dump": expected the name of a file, without a folder`, name)
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			return err
		}
	}
	return nil
}

func number(v any) float64 {
	f, _ := v.(float64)
	return f
}

func asString(v any) string {
	s, _ := v.(string)
	return s
}

func sec(ns int64) float64 { return float64(ns) / 1e9 }

func seconds(s float64) file.Duration { return file.Duration(math.Round(s * 1e9)) }

func milli(n float64) *file.Milli { return new(file.Milli(math.Round(n * 1000))) }
