# Covers the basic gang deadlock: under per-pod scheduling two simultaneous gangs each bind half of
# the GPUs, and neither starts. Gang admission avoids it. No policies are listed, so all built-in
# ones run.
apiVersion: gangplan/v1
kind: Scenario
name: gridlock
cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
podCreation: interleaved
workload:
  jobs:
  - {id: left, duration: 1h, pods: 32, gpusPerPod: 1}
  - {id: right, duration: 1h, pods: 32, gpusPerPod: 1}
  - {id: small, submit: 5m, submitEvery: 10m, count: 6, duration: 20m, gpus: 2}
