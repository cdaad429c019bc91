package volcano

import "github.com/gangplan/gangplan/sim"

// ForgetFullQueues makes the next enqueue of a Binder of this package test every queue.
func ForgetFullQueues(b sim.Controller) {
	for _, q := range b.(binder).queues {
		q.isFull = false
	}
}
