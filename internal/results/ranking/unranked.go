package ranking

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
)

func (f *Finding) whyUnranked() string {
	if len(f.all) == 0 {
		return "There is no run to rank."
	}
	var old []string
	for _, c := range f.all {
		if !c.measured() {
			old = append(old, c.Name)
		}
	}
	switch {
	case f.unknownSpeeds != "":
		return f.unknownSpeeds
	case f.differentJobs:
		return f.differentJobsSentence()
	case f.otherNetworks:
		return otherNetworks
	case old != nil:
		return fmt.Sprintf("There is no ranking, because %s %s stored without delays. Run the scenario again to get one; "+
			"unused and wasted GPU-hours do not show which is better.", Few(old), text.Plural(len(old), "was", "were"))
	}
	because, remedy := f.UnknownDelays()
	return "There is no ranking, because " + because + ". " + remedy
}

// UnknownDelays says why runs that could be compared are Unranked: the cause as a clause, and its remedy as a sentence.
func (f *Finding) UnknownDelays() (because, remedy string) {
	var unfollowed []string
	endless := 0.0
	for _, c := range f.all {
		if c.hasUnknownJobs() {
			unfollowed = append(unfollowed, c.Name)
		}
		endless = max(endless, c.Amount("work.endless_jobs"))
	}
	switch {
	case f.windowIsEmpty():
		return "no job is submitted in the measurement window", "Move or widen the window."
	case endless > 0:
		return "the delay of a job that never ends is undefined, and the window has " + jobs(endless), "Leave such jobs out, or give them a duration."
	}
	return "under " + Few(unfollowed) + " some jobs could not be followed from until to their end", "Raise until, or remove it."
}
