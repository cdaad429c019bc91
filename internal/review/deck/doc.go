// Package deck tells the results on one site as the slides of a review. A PDF, a Markdown file and a page all show the one list of
// [Review.Slides]. Package plots draws the charts of the simulations, and package figure lays the slides out.
//
// A slide selects from the answer and the [Facts] of a [Result], and appears only if it has something to show. It never ranks or decides.
//
// Begin with deck.go, which has that list. The slides follow in their order: decision.go with figures.go and figures_plan.go,
// options.go, gains.go, lookback.go, causes.go, steps.go and trust.go. notes.go and terms.go have the appendix, and markdown.go
// writes the slides as text that can be edited.
package deck
