package stage

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
)

// Report collects what the stages say about a file. The errors are shared, so that a user sees those of
// all stages at once, and so that a stage can skip the work that needs valid input.
type Report struct {
	Errors file.ErrorList
	// The text of an assumption is hashed into the keys of sweep cells, so rewording one invalidates stored cells.
	Assumptions notice.List
	Warnings    notice.List

	positions *file.File
}

// NewReport returns an empty report whose errors point into f.
func NewReport(f *file.File) *Report { return &Report{positions: f} }

// Err returns the errors as a decode.Errors, or nil.
func (r *Report) Err() error { return r.Errors.Err(r.positions.Origin()) }

// Fail records an error at the value of p.
func (r *Report) Fail(p decode.Path, format string, args ...any) {
	r.Errors.Add(r.positions.ErrorAt(p, format, args...))
}

// Lacks reports whether the mapping at p omits a field. It is false for a File built by a program.
func (r *Report) Lacks(p decode.Path, field string) bool {
	n := r.positions.Node(p)
	return n != nil && decode.Child(n, field) == nil
}

// FailParam records the error of the validator of a policy's parameter.
func (r *Report) FailParam(p decode.Path, param *policies.Param, err error) {
	r.Errors.Add(r.positions.ParamError(p, param, err))
}

// Assume records, once, an assumption that only says how the result was made.
func (r *Report) Assume(code notice.Code, format string, args ...any) {
	r.Assumptions.Add(notice.Assumption(code, format, args...))
}

// Caveat records, once, an assumption that could change an answer.
func (r *Report) Caveat(code notice.Code, format string, args ...any) {
	r.Assumptions.Add(notice.Assumption(code, format, args...).Weighing(notice.MayChange))
}

// Warn records, once, a warning that could change an answer.
func (r *Report) Warn(code notice.Code, format string, args ...any) {
	r.Warnings.Add(notice.Warning(code, format, args...))
}

// Doubt records, once, a warning that is likely to reverse an answer.
func (r *Report) Doubt(code notice.Code, format string, args ...any) {
	r.Warnings.Add(notice.Doubt(code, format, args...))
}

// Remark records, once, a warning that changes no answer, such as one of an unused field.
func (r *Report) Remark(code notice.Code, format string, args ...any) {
	r.Warnings.Add(notice.Warning(code, format, args...).Weighing(notice.Background))
}

// Enum maps an enumerated name to its value. An empty name selects the first.
func Enum[T any](r *Report, p decode.Path, got string, names []string, values ...T) T {
	if i := slices.Index(names, cmp.Or(got, names[0])); i >= 0 {
		return values[i]
	}
	choices := strings.Join(names, " or ")
	if len(names) > 8 {
		choices = "one of " + strings.Join(names, ", ")
	}
	r.Fail(p, "%s: expected %s%s", decode.Quote(got), choices, text.Hint(got, names))
	return values[0]
}

// OneOf reports which of several alternatives is given, and fails unless it is exactly
// one.
func (r *Report) OneOf(p decode.Path, names []string, given ...bool) (string, bool) {
	first := slices.Index(given, true)
	if first < 0 {
		r.Fail(p, "missing: expected one of %s", strings.Join(names, ", "))
		return "", false
	}
	for i := first + 1; i < len(given); i++ {
		if given[i] {
			r.Fail(p.To(names[i]), "there is %s already: expected one of %s", names[first], strings.Join(names, ", "))
			return "", false
		}
	}
	return names[first], true
}

// MaxListed is how many names a message lists before it counts the rest.
const MaxListed = 5

// CheckUnique adds the name of the entry at p to seen, and fails if it is there already. kind says what the
// entries are, such as "queue".
func (r *Report) CheckUnique(p decode.Path, kind, name string, seen map[string]bool) {
	if seen[name] {
		r.Fail(p.To("name"), "%s is the name of another %s too", decode.Quote(name), kind)
	}
	seen[name] = true
}
