// Package htmlreport writes results as one HTML file that needs no network.
//
// A page is the slides of package deck, followed by the grid of a sweep, the timeline and the folded details. It has no answer of its own.
// The details have the terminal's tables and the figures of package plots, so the page computes no metric either.
//
// The timeline comes from a replay. Its data is embedded as gzipped JSON, and made coarser until the page fits its size limit.
package htmlreport
