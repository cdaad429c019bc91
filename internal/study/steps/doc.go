// Package steps makes the runs of a comparison in steps, which ranking.Steps reads.
//
// The steps begin at today's scheduler if that is known, and are then the candidates of package advise that apply
// to it. Otherwise they are those of Kubernetes, made of the three policies with and without packing. A row that is
// no policy of the scenario is stored with one, so that the runs, rows and folders of a result are those of its policies.
//
// Such a row is Run.Packed, or is in Run.Further. The first step stores the recommendation.
package steps
