// Package holds tests a finished decision against what gangplan has guessed. The tests never change the decision.
//
// tests.go lists the tests, each with the condition under which it runs. [Check] puts a [Decision] through them. A size and a choice of
// changes implement that interface in their own packages, since each is judged by the rule that made it. [Pair] implements it for two
// rows of a comparison, and for a what-if. copies.go finds out whether copied jobs overstate the waits of an answer for more demand.
//
// Package answer has all words, because a stored result is shown without a run.
package holds
