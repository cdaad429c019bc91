package queue

// Deprecated: use [Queue.Activate].
func (q *Queue) Rouse(pods []int32, now int64) { q.Activate(pods, now) }

// Deprecated: use [Queue.ActivateIf].
func (q *Queue) RouseIf(helps func(class int32) bool, now int64) { q.ActivateIf(helps, now) }
