package kube

import "github.com/gangplan/gangplan/internal/format/decode"

// Error is an error in a file of objects. Its fields are File, Line and Column (from 1; 0 if
// unknown), Field and Msg.
type Error = decode.Error

// Errors is a non-empty []*Error in file order.
type Errors = decode.Errors

// MaxErrors bounds the number of errors reported at once.
const MaxErrors = decode.MaxErrors

// Path locates a value in an object. It is a []any of field names and list indexes.
type Path = decode.Path

// At returns the path with the given steps.
func At(steps ...any) Path { return steps }
