// Package duration parses every duration that a user writes for gangplan: in scenarios, policy
// parameters, flags and annotations. Formats of other programs keep their own syntax.
package duration
