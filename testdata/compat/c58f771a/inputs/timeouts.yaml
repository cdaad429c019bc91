apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8}}
timing: {start: {median: 2m, p99: 6m}}
waitForPodsReady: {timeout: 10m}
policies: [gang]
workload:
  jobs:
  - {id: gang, count: 10, submitEvery: 1h, pods: 16, gpusPerPod: 1, duration: 30m}
