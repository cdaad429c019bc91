// Package figure draws lines, stacked areas, bars, heat maps and tables as SVG, PNG and PDF with gonum/plot.
//
// Output depends on no clock, system font or random number, and every coordinate is rounded before
// drawing, so equal charts give equal bytes on every architecture.
package figure
