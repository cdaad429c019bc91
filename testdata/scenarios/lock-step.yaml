# A quota of sixteen GPUs over a cluster that has eight, and gangs of eight that come in pairs
# every ten minutes. Both of a pair are admitted within one second, so both time out in the same
# instant, back off alike, and return in the same instant.
apiVersion: gangplan/v1
kind: Scenario
name: lock step
cluster: {nodes: [{name: n, count: 8, gpus: 1}]}
queues: [{name: q, quota: {gpu: 16, cpu: 1000, memory: 10Ti}}]
workload:
  jobs:
  - {id: a, count: 20, submitEvery: 10m, pods: 8, gpusPerPod: 1, duration: 1m, startup: 1s}
  - {id: b, count: 20, submitEvery: 10m, pods: 8, gpusPerPod: 1, duration: 1m, startup: 1s}
waitForPodsReady: {timeout: 20s, requeuingStrategy: {backoffBaseSeconds: 5, backoffMaxSeconds: 20}}
timing: {preset: kubernetes, termination: 1s}
kueue: v0.17.0
policies: [gang]
