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
	PreserveScan     bool // the last tried flavors survive a skip and one cycle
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
	}, ok
}

func (r *Rules) strategies() []Strategy {
	if len(r.Strategies) == 0 {
		return bothStrategies
	}
	return r.Strategies
}

var bothStrategies = []Strategy{FinalShare, InitialShare}
