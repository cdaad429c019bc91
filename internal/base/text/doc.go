// Package text formats counts, numbers and lists for English messages, the same in every locale.
// It also suggests the known word that a user may have meant.
package text
