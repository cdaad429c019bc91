// Package suggest produces "did you mean" hints by Levenshtein distance, with a prefix match as
// the fallback.
package suggest
