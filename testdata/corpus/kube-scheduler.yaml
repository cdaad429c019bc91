# Covers kube-scheduler's queue and preemption: attempt latency, backoff, queueing hints, disruption
# budgets, affinity between jobs, and images.
apiVersion: gangplan/v1
kind: Scenario
name: kube-scheduler
cluster:
  levels: [zone, host]
  nodes:
  - {name: a, count: 4, gpus: 8, zone: a, labels: {disk: fast}}
  - {name: b, count: 4, gpus: 8, zone: b}
  - {name: c, count: 3, gpus: 4, zone: c, taints: [{key: old, effect: PreferNoSchedule}]}
  - {name: cpu, count: 3, gpus: 0, cpu: 32, memory: 128Gi, zone: c}
podDisruptionBudgets:
- {name: web, selector: {matchLabels: {app: web}}, minAvailable: 50%}
- {name: batch, selector: {matchLabels: {app: batch}}, maxUnavailable: 2}
workload:
  jobs:
  - {id: web, count: 9, submitEvery: 40s, duration: 3h, gpusPerPod: 1, priority: 2, labels: {app: web},
     topologySpreadConstraints: [{level: zone, maxSkew: 2, labelSelector: {matchLabels: {app: web}}, minDomains: 3}, {level: host, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}]}
  - {id: cache, count: 3, submit: 1m, submitEvery: 5m, duration: 2h, gpusPerPod: 0, labels: {app: cache}, podAntiAffinity: [{level: host, labelSelector: {matchLabels: {app: cache}}}]}
  - {id: batch, count: 40, submit: 2m, submitEvery: 20s, duration: 11m, pods: 2, gpusPerPod: 3, labels: {app: batch}, image: train, imageSize: 6Gi,
     podAffinity: [{level: zone, weight: 20}, {level: zone, weight: 5, labelSelector: {matchLabels: {app: cache}}}]}
  - {id: big, count: 12, submit: 3m, submitEvery: 4m, duration: 6m, gpusPerPod: 8, priority: 5, nodeAffinity: {preferred: [{weight: 3, matchExpressions: [{key: disk, operator: In, values: [fast]}]}]}}
  - {id: shy, count: 6, submit: 4m, submitEvery: 6m, duration: 15m, gpusPerPod: 2, priority: 4, preemptionPolicy: Never,
     podAntiAffinity: [{level: host, labelSelector: {matchLabels: {app: web}}}]}
  - {id: near, count: 8, submit: 5m, submitEvery: 3m, duration: 4m, gpusPerPod: 0, priority: 1, podAffinity: [{level: zone, labelSelector: {matchLabels: {app: cache}}}]}
notice: {after: 1h}
timing: {preset: kubernetes, termination: 10s, binderCycle: 20ms, start: {initMin: 1s, initMax: 20s}}
seed: 5
until: 4h
policies: [per-pod, {name: per-pod, as: late, backoff: late}, {name: per-pod, as: pack, profile: pack, ties: random, balance: change}, {name: per-pod, as: polite, preemption: off}]
