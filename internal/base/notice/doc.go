// Package notice holds what a result assumes or warns of, as typed notes.
//
// Code decides by the Kind, Code and Weight of a Note, and never by its words. A note that has a kind
// is a notice, which a reader must see before the numbers; List.Notices merges those for display.
//
// A command decides its notes once, and stores them as Findings. JSON keeps every field of a note, so no reader depends on its words.
package notice
