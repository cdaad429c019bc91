package testdata

import _ "embed" // for the recordings

// Volcano are single sessions of Volcano v1.15.1, one per line, gzipped.
//
//go:embed conformance/volcano_cases.jsonl.gz
var Volcano []byte

// YuniKorn are sequences of steps answered by yunikorn-core v1.8.0, one per line, gzipped.
//
//go:embed conformance/yunikorn_cases.jsonl.gz
var YuniKorn []byte

// Live are whole runs of real schedulers, one per line, gzipped: the cluster's dump after the run,
// and when each job started. YuniKorn's runs also give the end of each job.
//
//go:embed conformance/live_runs.jsonl.gz
var Live []byte

// These are samples of the recordings of Kueue v0.21.2, in the forms of KueueQuota, KueueCycle, KueueTAS and KueueTASSequences.
var (
	//go:embed conformance/kueue_021_quota.jsonl.gz
	Kueue021Quota []byte
	//go:embed conformance/kueue_021_cycle.jsonl.gz
	Kueue021Cycle []byte
	//go:embed conformance/kueue_021_tas.jsonl.gz
	Kueue021TAS []byte
	//go:embed conformance/kueue_021_tas_sequences.jsonl.gz
	Kueue021TASSequences []byte
)

// KueueRuns are whole runs of Kueue 0.19.2, in the form of Live.
//
//go:embed conformance/kueue_runs.jsonl.gz
var KueueRuns []byte

// Slurm are whole runs of Slurm 22.05.8, one per line, gzipped: the output of its commands after the
// run, and the starts, nodes and pending reasons of each job.
//
//go:embed conformance/slurm_runs.jsonl.gz
var Slurm []byte

// SlurmSites are runs of Slurm 22.05.8 with the rules of GPU sites, one per line, gzipped: the output of its
// commands after the run, and the waits of the same jobs in two or three recordings.
//
//go:embed conformance/slurm_sites.jsonl.gz
var SlurmSites []byte

// KubeScheduler are workloads that ran several times under the plain kube-scheduler 1.34.3, one per line, gzipped:
// the scenario, whether each run deadlocked, and the node and the times of each bound pod.
//
//go:embed conformance/kube_scheduler_runs.jsonl.gz
var KubeScheduler []byte

// ResourceQuota has repeated runs of Jobs under a ResourceQuota, as gzipped JSON Lines.
//
//go:embed conformance/resource_quota_runs.jsonl.gz
var ResourceQuota []byte

// NativeGang has repeated runs of Jobs under the gang scheduling of Kubernetes 1.37.0-rc.1, as gzipped JSON Lines.
//
//go:embed conformance/native_gang_runs.jsonl.gz
var NativeGang []byte
