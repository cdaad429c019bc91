# Covers fair sharing among three saturated queues with different weights. Their shares of borrowed
# quota decide the admission order and the victims.
apiVersion: gangplan/v1
kind: Scenario
name: fair-sharing
cluster: {synthetic: {racks: 2, hosts: 8, gpus: 8}}
queues:
- {name: a, cohort: all, quota: {gpu: 8}, fairWeight: 1, preemption: {reclaimWithinCohort: Any}}
- {name: b, cohort: all, quota: {gpu: 8}, fairWeight: 2, preemption: {reclaimWithinCohort: Any}}
- {name: c, cohort: all, quota: {gpu: 8}, fairWeight: 4, preemption: {reclaimWithinCohort: Any}}
cohorts:
- {name: all, quota: {gpu: 104}}
workload:
  jobs:
  - {id: a, queue: a, count: 60, submitEvery: 2m, duration: 2h, gpus: 8, checkpoint: {interval: 30m}}
  - {id: b, queue: b, submit: 30m, count: 60, submitEvery: 2m, duration: 90m, gpus: 8, checkpoint: {interval: 30m}}
  - {id: c, queue: c, submit: 1h, count: 30, submitEvery: 3m, duration: 1h, pods: 2, gpusPerPod: 8, checkpoint: {interval: 30m}}
policies:
- {name: gang, as: fair, fairSharing: on}
- {name: gang, as: priority}
- {name: gang-topology, as: fair-topology, fairSharing: on}
