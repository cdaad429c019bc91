package file

// UserLimits are the most GPUs that one user may have at once, in all queues together. They stay as they are when nodes are added,
// and no user can borrow beyond them. A job that is larger than its user's limit never runs.
type UserLimits struct {
	GPU *Milli `yaml:"gpu"` // for each user; default: no limit
	// user: a higher limit, which stays until gpu rises above it
	AtLeast map[string]Milli `yaml:"atLeast" json:",omitzero"`
	// user: a lower limit, which stays when gpu rises
	AtMost map[string]Milli `yaml:"atMost" json:",omitzero"`
}

// UserLimitPath is that of UserLimits.GPU.
const UserLimitPath = "userLimits.gpu"

// UserLimit returns the limit for each user. It reports false if the scenario has none.
func (f *File) UserLimit() (limit Milli, exists bool) {
	if f.UserLimits == nil || f.UserLimits.GPU == nil {
		return 0, false
	}
	return *f.UserLimits.GPU, true
}
