// Package deck tells the results on one site as the slides of a review. A PDF, a Markdown file and a page all show the one list of
// [Review.Slides]. Package plots draws the charts of the simulations, and package figure lays the slides out.
//
// A slide selects from the answer and the [Facts] of a [Result], and appears only if it has something to show. It never ranks or decides.
// The words of the first slide and of the steps come from the answer, and archtest keeps this package from reading a plan or a sweep.
//
// Begin with deck.go, which has that list. The slides follow in their order: decision.go,
// options.go with measure.go, gains.go, lookback.go with bill.go, causes.go, steps.go and trust.go. notes.go and terms.go have the appendix, and markdown.go
// writes the slides as text that can be edited.
package deck
