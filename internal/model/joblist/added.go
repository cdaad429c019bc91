package joblist

// AddedIn tells, by position, which jobs of a source a what-if has added to its log. It returns nil if there are none.
func AddedIn(source any) []bool {
	if jobs, mayHaveSome := source.(interface{ Added() []bool }); mayHaveSome {
		return jobs.Added()
	}
	return nil
}

// Added marks the jobs of the Additions by position. It returns nil without those.
func (l *List) Added() []bool {
	if l.Additions == nil {
		return nil
	}
	type key struct {
		id     string // which two sources may share
		submit int64
	}
	ofAdditions := map[key]bool{}
	for _, source := range l.Additions {
		for _, j := range source.All() {
			ofAdditions[key{j.ID, j.Submit}] = true
		}
	}
	added := make([]bool, l.Len())
	for i, j := range l.All() {
		added[i] = ofAdditions[key{j.ID, j.Submit}]
	}
	return added
}
