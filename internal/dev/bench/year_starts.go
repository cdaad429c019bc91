package main

import "slices"

// startJobs gives each job a start, nodes and a priority. It does not use gangplan's engine, so that the
// log stays the same when the engine changes, and its replay differs from it as that of a real log does.
//
// After each submission and each end, the waiting jobs start by QOS and then by age. A job that does not fit is passed over.
func startJobs(jobs []*loggedJob) {
	free := slices.Repeat([]int{gpusPerNode}, siteNodes)
	var waiting []*loggedJob // by QOS, then by submission
	var running []*loggedJob // by end

	for len(jobs) > 0 || len(running) > 0 {
		var now int
		endComesFirst := len(running) > 0 && (len(jobs) == 0 || running[0].end() <= jobs[0].submit)
		if endComesFirst {
			now = running[0].end()
			running[0].addGPUs(free, +1)
			running = running[1:]
		} else {
			now = jobs[0].submit
			waiting = insertBy(waiting, jobs[0], func(job *loggedJob) int { return job.qos })
			jobs = jobs[1:]
		}

		// Once a job finds no room, no job of at least its size does.
		tooLarge := siteNodes*gpusPerNode + 1
		stillWaiting := waiting[:0]
		for _, job := range waiting {
			if job.gpus < tooLarge {
				job.nodes = fullestNodes(free, job.gpus)
			}
			if job.nodes == nil {
				tooLarge = min(tooLarge, job.gpus)
				stillWaiting = append(stillWaiting, job)
				continue
			}

			job.start = now
			job.priority = multifactorPriority(job)
			job.addGPUs(free, -1)
			running = insertBy(running, job, (*loggedJob).end)
		}
		waiting = stillWaiting
	}
}

func (job *loggedJob) end() int { return job.start + job.duration }

// addGPUs adds the GPUs of a job to those of its nodes, or subtracts them if the sign is negative.
func (job *loggedJob) addGPUs(free []int, sign int) {
	for _, node := range job.nodes {
		free[node] += sign * job.gpus / len(job.nodes)
	}
}

// multifactorPriority has parts for the QOS, the user and the age, so that few jobs have the same number.
func multifactorPriority(job *loggedJob) int {
	minutesWaited := (job.start - job.submit) / 60
	return 10_000*(len(siteQOS)-job.qos) + 20*job.user + minutesWaited
}

// fullestNodes returns the nodes with the fewest free GPUs that hold a job, or nil if it does not fit.
func fullestNodes(free []int, gpus int) []int {
	perNode := min(gpus, gpusPerNode)

	var nodes []int
	for room := perNode; room <= gpusPerNode; room++ {
		for node := range free {
			if free[node] != room {
				continue
			}
			nodes = append(nodes, node)
			if len(nodes)*perNode == gpus {
				return nodes
			}
		}
	}
	return nil
}

// insertBy adds a job to a list that is sorted by a key, after the jobs with the same key.
func insertBy(list []*loggedJob, job *loggedJob, key func(*loggedJob) int) []*loggedJob {
	place := len(list)
	for place > 0 && key(list[place-1]) > key(job) {
		place--
	}
	return slices.Insert(list, place, job)
}
