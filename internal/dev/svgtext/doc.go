// Package svgtext measures the texts of an SVG that package figure has written, so that tests can check what a reader sees.
package svgtext
