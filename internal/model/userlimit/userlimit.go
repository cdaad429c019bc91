package userlimit

import "github.com/gangplan/gangplan/workloads"

// UserOf returns the person who submitted a job, or "". A tenant counts unless it is the job's namespace or
// queue, which many people share.
func UserOf(j *workloads.Job) string {
	isShared := j.Tenant == j.Namespace || j.Tenant == j.Queue || j.Tenant == j.RecordedQueue
	if j.User != "" || isShared {
		return j.User
	}
	return j.Tenant
}

// None is the limit of a user who has none. Adding the GPUs of a job to it cannot overflow.
const None int64 = 1 << 60

// Limits are in milli-GPU. They hold in all queues together, and on a cluster of any size.
type Limits struct {
	Common int64            // may be None
	Own    map[string]int64 // of the users who have another limit
}

// Of returns the limit of a user. It is None for a job without a user, and if l is nil.
func (l *Limits) Of(user string) int64 {
	if l == nil || user == "" {
		return None
	}
	if own, hasOwn := l.Own[user]; hasOwn {
		return own
	}
	return l.Common
}

// Limiting returns the user whose limit applies to a job. It is "" if no limit does, as for a job without GPUs. l may be nil.
func (l *Limits) Limiting(j *workloads.Job) string {
	if l == nil || j.TotalGPUs() == 0 || l.Of(UserOf(j)) == None {
		return ""
	}
	return UserOf(j)
}
