// Package notice describes ignored and guessed input, which a reader must see before the numbers.
//
// A notice is stored as a sentence in the lists of assumptions and warnings that traces, scenarios,
// run directories and sweeps carry. Kind.Sentence and PolicyIgnores write these sentences, and Of
// reads them back as Notices. The forms of the sentences are therefore a stored format: Of must
// recognise those of every release.
package notice
