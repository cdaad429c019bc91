# What .ci/duckdb reads back: two GPU models, queues that borrow and reclaim in a cohort,
# checkpoints, preemption, a node that fails, pods that never get ready, a job that never
# fits, jobs cut off by the end, and samples.
apiVersion: gangplan/v1
kind: Scenario
name: cohorts
cluster:
  nodes:
  - {name: h, count: 8, gpus: 8, gpuModel: h100, rack: r0}
  - {name: g, count: 8, gpus: 8, gpuModel: h100, rack: r1}
  - {name: a, count: 4, gpus: 4, gpuModel: a100, rack: r2}
fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4}}}
queues:
- {name: research, cohort: lab, quota: {gpu: 64}, preemption: {withinClusterQueue: LowerPriority, reclaimWithinCohort: Any}}
- {name: prod, cohort: lab, quota: {gpu: 64}, preemption: {withinClusterQueue: LowerPriority, reclaimWithinCohort: Any}}
- {name: students, cohort: lab, quota: {gpu: 16}, strategy: StrictFIFO}
workload:
  jobs:
  - {id: small, count: 60, submitEvery: 7m, duration: 50m, gpus: 4, queue: students, tenant: course}
  - {id: sweep, count: 40, submitEvery: 11m, duration: 2h10m, gpus: 8, queue: research, tenant: nlp, checkpoint: {interval: 20m, cost: 40s}}
  - {id: train, count: 12, submit: 30m, submitEvery: 45m, duration: 3h, pods: 4, gpusPerPod: 8, queue: research, tenant: vision, model: bert-large}
  - {id: serve, count: 6, submit: 2h, submitEvery: 90m, duration: 2h, pods: 6, gpusPerPod: 8, queue: prod, priority: 10, tenant: web}
  - {id: old, count: 8, submit: 1h, submitEvery: 2h, duration: 90m, gpus: 4, queue: prod, gpuModels: [a100]}
  - {id: hung, count: 3, submit: 3h, submitEvery: 3h, duration: 1h, pods: 2, gpusPerPod: 8, neverReady: 1, queue: research}
  - {id: huge, submit: 4h, duration: 1h, pods: 100, gpusPerPod: 8, queue: prod}
  - {id: late, submit: 11h, duration: 9h, pods: 2, gpusPerPod: 8, queue: research, checkpoint: {interval: 1h, cost: 2m}}
waitForPodsReady: {timeout: 10m, requeuingStrategy: {backoffLimitCount: 3}}
notice: {after: 1h, action: restart}
events:
- {at: 3h20m, node: h-2, do: down}
- {at: 5h, node: h-2, do: up}
timing: kubernetes
sample: 15m
until: 16h
seed: 11
