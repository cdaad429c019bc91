// Package report measures simulation results and renders comparisons of them.
//
// [Measure] computes the metrics that [Metrics] declares. [Render] writes a [Document] of measured
// runs as a table, JSON, YAML, CSV or Markdown. [OpenRun] reads a run directory written by
// `gangplan run --out`. docs/reference/results.md describes the formats.
//
// Output depends on no clock, host name, locale or map order: equal runs give equal bytes.
package report
