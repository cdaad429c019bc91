# Covers flavor assignment, tolerations, admission fair sharing between LocalQueues, partial
# admission, reclaimable pods, in-place container restarts and the maximum execution time.
apiVersion: gangplan/v1
kind: Scenario
cluster:
  levels: [rack, host]
  nodes:
  - {name: r, count: 4, gpus: 8, path: [r0], labels: {pool: reserved}}
  - {name: s, count: 4, gpus: 8, path: [r1], labels: {pool: spot}, taints: [{key: spot, effect: NoSchedule}]}
flavors:
- {name: reserved, nodeLabels: {pool: reserved}}
- {name: spot, nodeLabels: {pool: spot}, nodeTaints: [{key: spot, effect: NoSchedule}]}
queues:
- name: research
  cohort: lab
  resourceGroups:
  - flavors:
    - {name: reserved, quota: {gpu: 16}, borrowingLimit: {gpu: 8}}
    - {name: spot, quota: {gpu: 32}}
  flavorFungibility: {whenCanBorrow: TryNextFlavor}
  admissionMode: UsageBasedAdmissionFairSharing
- name: service
  cohort: lab
  resourceGroups:
  - flavors:
    - {name: reserved, quota: {gpu: 16}}
  preemption: {reclaimWithinCohort: Any}
localQueues:
- {name: vision, clusterQueue: research, fairWeight: 2}
- {name: speech, clusterQueue: research}
admissionFairSharing: {usageHalfLifeTime: 6h, resourceWeights: {gpu: 1, cpu: 0, memory: 0}}
waitForPodsReady: {timeout: 10m, recoveryTimeout: 5m}
timing: kubernetes
policies: [gang, gang-topology]
workload:
  jobs:
  - {id: v, count: 12, submitEvery: 5m, duration: 2h, pods: 2, gpusPerPod: 4, queue: vision, tolerations: [{key: spot, operator: Exists}]}
  - {id: p, count: 12, submitEvery: 7m, duration: 1h, pods: 4, minPods: 1, gpusPerPod: 4, queue: speech}
  - {id: b, submit: 10m, duration: 15m, completions: 50, pods: 16, gpusPerPod: 1, queue: speech, tolerations: [{key: spot, operator: Exists}]}
  - {id: x, submit: 20m, duration: 9h, maximumExecutionTime: 3h, pods: 1, gpusPerPod: 8, queue: service, restarts: [{at: 1h, readyAfter: 20m}]}
  - {id: w, count: 3, submit: 2h, submitEvery: 30m, duration: 1h, pods: 2, gpusPerPod: 8, queue: service, plainPods: true}
