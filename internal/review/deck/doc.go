// Package deck tells the results on one site as a story for a review. A deck has each [Section] of the story as a slide, and
// a page has it under a heading. Package plots draws the charts of the appendix, and package figure lays the slides out.
//
// A section selects from the answer and the [Facts] of a [Result]. It never ranks or decides.
//
// Begin with deck.go, which joins the story and the appendix of a [Review]. The sections follow in their order: decision.go,
// lookback.go, causes.go, options.go, steps.go and trust.go. notes.go has the last pages, with all caveats and assumptions.
package deck
