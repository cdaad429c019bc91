package admission

import (
	"github.com/gangplan/gangplan/internal/model/kueueversion"
)

// Strategy is a rule by which fair sharing lets a workload be preempted.
type Strategy uint8

// FinalShare is Kueue's LessThanOrEqualToFinalShare, InitialShare its LessThanInitialShare.
const (
	FinalShare Strategy = iota
	InitialShare
)

// Rules holds the scheduler's configuration and its version-dependent behaviour.
type Rules struct {
	FairSharing bool
	AgeFirst    bool       // entries of a cycle by age, whatever their priority
	Strategies  []Strategy // of fair sharing; empty: both, in that order

	PreemptWithinNominal bool // fair sharing: the strategies do not apply within nominal quota
	NonBorrowingFirst    bool // fair sharing: entries that borrow nothing they ask for come first
	CandidatesRequired   bool // a flavor without candidates loses to every other one
	Sticky               bool // a preemptor stays at the head of its queue
	Hashing              bool // an inadmissible workload parks its equivalence class
	BlockUndeclared      bool // reject requests for resources that the queue does not list

	// ContestAll preempts on all requested resources under a topology, as domains may lack a
	// resource that has quota. PlaceAgain renominates an entry whose domains an earlier one took.
	ContestAll, PlaceAgain bool

	RecomputeOverlap bool // renominate an entry whose targets an earlier one has
	PreserveScan     bool // the tried flavors survive a skip, an update of the status and one cycle

	StickyCleared       bool // a preemptor loses its place at the head when it is requeued for another reason
	ClassByPriority     bool // priority divides the equivalence classes even in a queue that never preempts
	BorrowerPreemptsOwn bool // a workload that would borrow may preempt in its own queue
	TriedSet            bool // a flavor that could have been assigned, but lost to another one, stays untried
	WorstOfEach         bool // a flavor has the worst mode and the deepest borrowing level of any of its resources
	AtNominal           bool // classical preemption: a queue at or above its nominal quota also tries without borrowing
	ReservesNoLess      bool // a blocked head never reserves a negative amount

	// The further rules of fair sharing.
	AllRequested      bool // within nominal quota means on all requested resources, and not only the contested ones
	NominalAtAncestor bool // for each victim, that is asked of the preemptor's side below their common ancestor
	ContestedOnly     bool // a victim must hold a contested resource that is borrowed at every level below that ancestor
	CohortTie         bool // among queues and cohorts with equal shares, the next candidate of each decides
	SecondLook        bool // after a victim in the preemptor's queue, the first strategy looks again at those it refused
	VerifyTargets     bool // nobody is preempted if a victim is unfair once the unneeded ones are restored
	OwnQueueFallback  bool // the search is then repeated in the preemptor's queue alone
}

// Version returns the rules of a Kueue version, such as v0.19.2, and whether it is known.
func Version(name string) (Rules, bool) {
	v, ok := kueueversion.Lookup(name)
	return Rules{
		PreemptWithinNominal: v.Has(kueueversion.PreemptWithinNominal),
		NonBorrowingFirst:    v.Has(kueueversion.NonBorrowingFirst),
		CandidatesRequired:   v.Has(kueueversion.CandidatesRequired),
		Sticky:               v.Has(kueueversion.StickyPreemptor),
		Hashing:              v.Has(kueueversion.EquivalenceHashing),
		ContestAll:           v.Has(kueueversion.PreemptAllResources),
		PlaceAgain:           v.Has(kueueversion.RecomputeAssignment),
		RecomputeOverlap:     v.Has(kueueversion.RecomputeOverlap),
		PreserveScan:         v.Has(kueueversion.PreserveScan),
		StickyCleared:        v.Has(kueueversion.StickyCleared),
		ClassByPriority:      v.Has(kueueversion.ClassByPriority),
		BorrowerPreemptsOwn:  v.Has(kueueversion.BorrowerPreemptsOwn),
		TriedSet:             v.Has(kueueversion.TriedSet),
		WorstOfEach:          v.Has(kueueversion.WorstOfEach),
		AtNominal:            v.Has(kueueversion.AtNominal),
		ReservesNoLess:       v.Has(kueueversion.ReservesNoLess),
		AllRequested:         v.Has(kueueversion.AllRequested),
		NominalAtAncestor:    v.Has(kueueversion.NominalAtAncestor),
		ContestedOnly:        v.Has(kueueversion.ContestedOnly),
		CohortTie:            v.Has(kueueversion.CohortTie),
		SecondLook:           v.Has(kueueversion.SecondLook),
		VerifyTargets:        v.Has(kueueversion.VerifyTargets),
		OwnQueueFallback:     v.Has(kueueversion.OwnQueueFallback),
	}, ok
}

func (r *Rules) strategies() []Strategy {
	if len(r.Strategies) == 0 {
		return bothStrategies
	}
	return r.Strategies
}

var bothStrategies = []Strategy{FinalShare, InitialShare}
