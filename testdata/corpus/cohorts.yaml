# Covers borrowing limits, reclaim within a cohort, preemption within a queue, and
# borrowWithinCohort with a priority threshold. Students fill the cohort first; research and prod
# then reclaim their nominal quota.
apiVersion: gangplan/v1
kind: Scenario
name: cohorts
cluster: {synthetic: {racks: 2, hosts: 8, gpus: 8}}
queues:
- {name: students, cohort: lab, quota: {gpu: 16}}
- name: research
  cohort: lab
  quota: {gpu: 48}
  borrowingLimit: {gpu: 32}
  lendingLimit: {gpu: 32}
  preemption: {reclaimWithinCohort: Any, withinClusterQueue: LowerOrNewerEqualPriority}
- name: prod
  cohort: lab
  quota: {gpu: 64}
  preemption: {reclaimWithinCohort: LowerPriority, withinClusterQueue: LowerPriority, borrowWithinCohort: {policy: LowerPriority, maxPriorityThreshold: 5}}
workload:
  jobs:
  - {id: homework, queue: students, count: 40, submitEvery: 1m, duration: 6h, gpus: 4, checkpoint: {interval: 1h, cost: 1m}}
  - {id: paper, queue: research, submit: 1h, submitEvery: 20m, count: 10, duration: 3h, pods: 2, gpusPerPod: 8, checkpoint: {interval: 30m}}
  - {id: deadline, queue: research, submit: 2h, submitEvery: 1h, count: 4, duration: 2h, gpus: 32, priority: 5}
  - {id: nightly, queue: prod, submit: 90m, submitEvery: 30m, count: 12, duration: 2h, gpus: 16, priority: 3}
  - {id: urgent, queue: prod, submit: 4h, submitEvery: 2h, count: 3, duration: 1h, gpus: 64, priority: 10}
policies: [gang, gang-topology, {name: gang, as: gang-0.13, version: "0.13"}]
