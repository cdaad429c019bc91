package all

import (
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/backfill"
	"github.com/gangplan/gangplan/policies/coscheduling"
	"github.com/gangplan/gangplan/policies/nativegang"
	"github.com/gangplan/gangplan/policies/slurm"
	"github.com/gangplan/gangplan/policies/volcano"
	"github.com/gangplan/gangplan/policies/yunikorn"
)

// One function registers them all, because their order decides columns and colours.
func init() {
	for _, d := range []policies.Declaration{
		volcano.Declaration(),
		yunikorn.Declaration(),
		backfill.Declaration(),
		coscheduling.Declaration(),
		nativegang.Declaration(),
		slurm.Declaration(),
	} {
		if err := policies.Register(d); err != nil {
			panic(err)
		}
	}
}
