# Three jobs need 8 hosts each. In each job's pool of 8, one is busy for 2h.
apiVersion: gangplan/v1
kind: Scenario
name: seven-of-eight
cluster:
  levels: [block, rack, host]
  nodes:
  - {name: a1, count: 4, gpus: 8, path: [a, a1], labels: {pool: a}}
  - {name: a2, count: 4, gpus: 8, path: [a, a2], labels: {pool: a}}
  - {name: b1, count: 4, gpus: 8, path: [b, b1], labels: {pool: b}}
  - {name: b2, count: 4, gpus: 8, path: [b, b2], labels: {pool: b}}
  - {name: c1, count: 4, gpus: 8, path: [c, c1], labels: {pool: c}}
  - {name: c2, count: 4, gpus: 8, path: [c, c2], labels: {pool: c}}
queues:
- {name: a, quota: {gpu: 64}}
- {name: b, quota: {gpu: 64}}
- {name: c, quota: {gpu: 64}}
workload:
  jobs:
  - {id: busy-a, queue: a, duration: 2h, gpusPerPod: 8, nodeSelector: {pool: a}}
  - {id: busy-b, queue: b, duration: 2h, gpusPerPod: 8, nodeSelector: {pool: b}}
  - {id: busy-c, queue: c, duration: 2h, gpusPerPod: 8, nodeSelector: {pool: c}}
  - id: plain
    queue: a
    submit: 1m
    duration: 1h
    podSets: [{name: plain, pods: 8, gpusPerPod: 8, nodeSelector: {pool: a}}]
  - id: affinity
    queue: b
    submit: 1m
    duration: 1h
    podSets: [{name: affinity, pods: 8, gpusPerPod: 8, nodeSelector: {pool: b}}]
    podAffinity: [{level: block}]
  - id: spread
    queue: c
    submit: 1m
    duration: 1h
    podSets: [{name: spread, pods: 8, gpusPerPod: 8, nodeSelector: {pool: c}}]
    topologySpreadConstraints: [{level: rack, maxSkew: 1}]
  # Later, a job is admitted to the empty pool a, and loses a node while its pods start.
  - {id: retry, queue: a, submit: 4h, duration: 1h, startup: 1m, pods: 8, gpusPerPod: 8, nodeSelector: {pool: a}}
events:
- {at: 4h30s, do: delete, node: a1-0}
- {at: 4h5m30s, do: up, node: a1-0}
waitForPodsReady: {timeout: 5m}
policies: [per-pod, gang]
