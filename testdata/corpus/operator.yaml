# Covers the defaults of a log: gangs block each other under per-pod until an operator separates them, and
# backfill keeps its instant timing.
apiVersion: gangplan/v1
kind: Scenario
name: operator
cluster: {synthetic: {hosts: 8, gpus: 8}}
workload:
  jobs:
  - {id: gang, count: 5, pods: 6, gpusPerPod: 8, duration: 2h}
timing: logged
ties: random
notice: {after: 1h, action: suspend}
policies: [per-pod, gang, backfill]
