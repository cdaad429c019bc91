// Package notice holds what a result assumes or warns of, as typed notes.
//
// Code decides by the Kind, Code and Weight of a Note, and never by its words. A note that has a kind
// is a notice, which a reader must see before the numbers; List.Notices merges those for display.
//
// A command decides its notes once, and stores them as Findings. Released keys hold a note as its sentence
// alone. stored.go reads such sentences back, and must recognise those of every release. The sentence of an
// assumption also enters the key of a sweep's cell, so a change of its words makes stored cells invalid.
package notice
