// Package steps makes the runs of a comparison in steps, which ranking.Steps reads.
//
// The steps begin at today's scheduler if that is known, and are then the candidates of package advise that apply
// to it. Otherwise they are those of Kubernetes, made of the three policies with and without packing. A Comparison has
// all rows side by side, and the choice.
//
// Only its stored form puts each row that is no policy with one, as Run.Packed or in Run.Further, so that the runs and folders of a
// result are those of its policies. ranking.StepsOf lifts them out again.
package steps
