// Package plots builds charts from stored runs and sweeps. Each [Kind] reads the columns it needs,
// states its finding in the title, and gives method and omissions in the caption. Quantiles and
// the measurement window follow docs/concepts/measurement.md. Package figure does the drawing.
package plots
