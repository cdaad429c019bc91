package levers

import (
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/study/quotagap"
)

// raiseUserLimits raises the scenario's limit for each user. Without that limit, it doubles those of the QOS of a Slurm site.
func raiseUserLimits(s *Setup) *Edit {
	root, raise := s.Policy().Root(), quotagap.UsualUserRaise(s.Scenario)
	if raise == nil && root == "slurm" {
		return doubleUserLimits(s)
	}
	if raise == nil {
		return nil
	}

	e := &Edit{Action: raise.Action(), Text: text.Sentence(raise.Action()), Sets: SettingsOf(raise.Pairs())}
	e.Caveat = "One user can then take more of the cluster. A busy user may submit more and fill the higher limit too, so the shorter waits hold only for the same jobs."
	e.UndoRisks = []string{"A waiting job that is larger than the lower limit can then never start."}

	// gangplan has not seen where the site keeps this limit, so it writes no command.
	inSlurm := "Slurm has this limit as MaxTRESPerUser of a QOS, or as GrpTRES of each user's association."
	const elsewhere = "Your scheduler knows no users, so change the limit in the program that enforces it."
	if jobs := s.File.Facts.Inferred().UserJobs; jobs != "" {
		e.Caveat += " The log also fits a limit of " + jobs + " running jobs for each user. If your site has that limit, raise it by the same factor."
		inSlurm += "\nA limit on running jobs is MaxJobsPerUser of a QOS, or MaxJobs of an association."
	}
	switch root {
	case "backfill", "slurm":
		e.instructUserRaise(SlurmFile, raise, inSlurm)
	case "yunikorn":
		e.instructUserRaise(YuniKornFile, raise, "YuniKorn has this limit as maxresources under the limits of a queue.")
	case "volcano":
		e.instructUserRaise(VolcanoFile, raise, elsewhere)
	default:
		e.instructUserRaise(ResourceQuotaFile, raise, elsewhere)
	}
	return e
}

func (e *Edit) instructUserRaise(file string, raise *quotagap.UserRaise, where string) {
	do, undo := e.Instructions(file, false)
	do.Say("Let each user have %g GPUs at once, in place of %g. A user who may have more keeps that limit.\n%s", raise.GPUs, raise.Today, where)
	undo.Say("Let each user have %g GPUs at once again.", raise.Today)
}
