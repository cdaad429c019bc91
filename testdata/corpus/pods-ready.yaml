# Covers waitForPodsReady. A gang that never becomes ready is evicted with growing backoff and
# finally deactivated. A slow-starting gang meets the timeout only if all its pods bind at once,
# which quota alone does not guarantee.
apiVersion: gangplan/v1
kind: Scenario
name: pods-ready
cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: sick, duration: 1h, pods: 4, gpusPerPod: 8, neverReady: 1}
  - {id: slow, submit: 1m, duration: 1h, pods: 4, gpusPerPod: 8, startup: 290s}
  - {id: large, submit: 10m, duration: 2h, pods: 6, gpusPerPod: 8}
  - {id: small, submit: 2m, submitEvery: 7m, count: 20, duration: 30m, gpus: 4}
waitForPodsReady:
  timeout: 5m
  requeuingStrategy: {timestamp: Creation, backoffBaseSeconds: 60, backoffMaxSeconds: 600, backoffLimitCount: 4}
notice: {after: 2h, action: kill}
policies: [gang, gang-topology, {name: gang, strategy: StrictFIFO, as: strict}]
