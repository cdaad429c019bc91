// Package text formats counts, numbers and lists for English messages, the same in every locale.
package text
