package sim

// Never is later than every time.
const Never = 1<<63 - 1

// eventKind names what happens. Within one instant the rank of a kind decides, then the
// order in which events were scheduled.
type eventKind uint8

// The event kinds with their ranks:
//
//	1 completions, so that they win against a timeout and free resources first
//	2 capacity is added before 3 capacity is removed, so that a replacement finds it
//	4 configuration changes, before the jobs that arrive under them
//	5 arrivals, so that a timer sees the whole queue
//	6 all other timers
//
// Controllers run after all of these, and samples after the controllers.
const (
	evPodReady        eventKind = iota // 1: a pod's start-up ends
	evJobFinish                        // 1
	evPodComplete                      // 1: a pod that runs solo
	evRoles                            // 1: a pod of a job with roles became ready or completed
	evCheckpointEnd                    // 1
	evPodGone                          // 1: a terminating pod is gone
	evQuotaRelease                     // 1
	evReclaim                          // 1: reclaimable pods release their quota
	evPodsReadySeen                    // 1: a Workload becomes PodsReady
	evBringUp                          // 2: an action that gives capacity
	evUntaint                          // 2: a node that was uncordoned takes pods
	evFreeCheckpoint                   // 2: a checkpoint without a cost, which is complete before a failure at its instant
	evDrainEnd                         // 2
	evOutageEnd                        // 2
	evEntryEnd                         // 2: of the calendar
	evEntryGives                       // 2: the start of an entry that adds capacity
	evSpareReleased                    // 2: a spare may be empty
	evOutageStart                      // 3
	evDrain                            // 3
	evEntryTakes                       // 3: the start of any other entry
	evRented                           // 3: a rented node has booted or is taken away, or a pool is due for a review
	evBackoffLimit                     // 3: before a lost pod is replaced
	evTakeDown                         // 3: an action that removes capacity or pods
	evPodRestart                       // 3: containers of a job fail and start again
	evJobPolicy                        // 3: a lifecycle policy acts, before a lost pod is replaced
	evConfigure                        // 4: an action on a job
	evCancel                           // 4
	evEligible                         // 5: a held job may have become eligible
	evArrival                          // 5
	evReadyDeadline                    // 6
	evBackoffEnd                       // 6
	evVisible                          // 6: a queued job reaches the Admitter
	evPodWave                          // 6: pods are created
	evPodCreate                        // 6: a delayed pod creation
	evRetry                            // 6: the Job controller retries pods that a ResourceQuota has refused
	evPodVisible                       // 6: a job's created pods reach the Binder
	evPodUngate                        // 6: a throttled removal of a scheduling gate
	evReplace                          // 6: a lost pod is replaced
	evNodeNoticed                      // 6: the control plane sees that a node is down
	evIdleNodeNoticed                  // 6: the same for a node that had no pods
	evCheckpointStart                  // 6
	evTimeLimit                        // 6
	evBudget                           // 6: maximumExecutionTimeSeconds is reached
	evNotice                           // 6
	evHoldEnd                          // 6
	evStarvation                       // 6
	evAdmitterWake                     // 6
	evBinderWake                       // 6
	evFabricDue                        // 6: a busy fabric has collected its changes for long enough
	numEventKinds
)

var rankOf = [numEventKinds]uint8{
	evPodReady: 1, evJobFinish: 1, evPodComplete: 1, evRoles: 1,
	evCheckpointEnd: 1, evPodGone: 1, evQuotaRelease: 1, evReclaim: 1, evPodsReadySeen: 1,
	evFreeCheckpoint: 2, evOutageEnd: 2, evDrainEnd: 2, evEntryEnd: 2, evEntryGives: 2, evSpareReleased: 2,
	evOutageStart: 3, evDrain: 3, evEntryTakes: 3, evRented: 3, evBackoffLimit: 3, evIdleNodeNoticed: 6,
	evBringUp: 2, evUntaint: 2, evTakeDown: 3, evPodRestart: 3, evJobPolicy: 3, evConfigure: 4, evCancel: 4, evEligible: 5, evArrival: 5,
	evReadyDeadline: 6, evBackoffEnd: 6, evVisible: 6, evPodWave: 6, evPodCreate: 6, evPodVisible: 6, evPodUngate: 6, evReplace: 6, evNodeNoticed: 6, evCheckpointStart: 6,
	evRetry: 6, evTimeLimit: 6, evBudget: 6, evNotice: 6, evHoldEnd: 6, evStarvation: 6, evAdmitterWake: 6, evBinderWake: 6, evFabricDue: 6,
}

// passive reports whether the kind frees nothing, and so cannot end a deadlock.
func (k eventKind) passive() bool {
	switch k {
	case evStarvation, evVisible, evAdmitterWake, evBinderWake, evArrival, evEligible, evFabricDue:
		return true
	}
	return k.endless()
}

// endless reports whether the kind comes from failures, the calendar or a rented pool; see endless.go.
func (k eventKind) endless() bool {
	switch k {
	case evOutageStart, evOutageEnd, evDrainEnd, evDrain, evEntryGives, evEntryTakes, evEntryEnd, evIdleNodeNoticed, evRented:
		return true
	}
	return false
}

// event is a scheduled change. It is ignored once its subject has a newer generation, which is
// cheaper than removing it from the heap.
type event struct {
	time int64
	seq  uint64 // rank in the high byte, then the order of scheduling
	id   int32  // job, pod, node, queue or slot
	gen  uint32
	kind eventKind
}

func (e *event) before(time int64, seq uint64) bool {
	return e.time < time || e.time == time && e.seq < seq
}
