package admission

// nominateWithoutVictims renominates an entry whose targets overlap with those of earlier entries,
// as if their victims were gone. It reports whether the entry then fits and only has to wait.
func (k *Scheduler) nominateWithoutVictims(e *Entry) (deferred bool) {
	k.peers.ownSearch = true // the victims may be those of some peers only
	mark := k.Tree.Mark()
	for _, w := range k.victims {
		k.free(w)
	}
	k.hideVictims(true)
	k.nominateAgain(e)
	k.Tree.Undo(mark)
	k.hideVictims(false)
	return e.Mode == Fit
}

// hideVictims takes the cycle's victims off their nodes and the candidate lists, or restores them.
func (k *Scheduler) hideVictims(hide bool) {
	for _, w := range k.victims {
		if hide {
			k.unlist(w)
		} else {
			k.list(w)
		}
		if k.Room != nil && hide {
			k.Room.Leave(w)
		} else if k.Room != nil {
			k.Room.Return(w)
		}
		k.ranks.touch(k.Work[w].Queue)
	}
}
