// Package htmlreport writes results as one HTML file that needs no network.
//
// The tables are those of the terminal and the figures those of package plots, so the page computes
// no metric of its own. The timeline comes from a replay. Its data is embedded as gzipped JSON, and
// made coarser until the page fits its size limit.
package htmlreport
