# Covers control-plane latencies: slow-start pod creation, random start-up times, image pulls,
# truncated timestamps, grace periods and time limits.
apiVersion: gangplan/v1
kind: Scenario
name: control-plane
cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: gang, submitEvery: 12m, count: 20, duration: 40m, pods: 4, gpusPerPod: 4, image: pytorch, imageSize: 12Gi}
  - {id: limit, submit: 5m, submitEvery: 30m, count: 6, duration: 2h, timeLimit: 1h, gpus: 8, checkpoint: {interval: 20m, cost: 30s}}
  - {id: mpi, submit: 8m, submitEvery: 45m, count: 5, duration: 30m, podSets: [{name: launcher, gpusPerPod: 0}, {name: workers, pods: 6, gpusPerPod: 2}]}
  - {id: elastic, submit: 10m, submitEvery: 40m, count: 6, duration: 1h, pods: 8, minPods: 4, gpusPerPod: 4}
waitForPodsReady: {timeout: 5m}
timing: {preset: kubernetes, termination: 20s, pullBytesSec: 200M}
seed: 11
policies: [per-pod, gang, gang-topology]
