// Package advise searches for the scheduler settings that lower the delays of a workload.
//
// The search is greedy. On the first 60 % of the period it tries each candidate once, keeps the one
// that wins the ranking with the least work delay, and repeats until none wins. It then confirms the
// changes one by one with replays of the whole workload, of which only the last 40 % are measured.
// If either part is too quiet for that, the whole workload decides, and the changes are unconfirmed.
//
// candidates.go has the table of candidates. kubernetes.go, queues.go, volcano.go, yunikorn.go and
// slurm.go express each as overrides of the scenario, and in the scheduler's own words.
package advise
