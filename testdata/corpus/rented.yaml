# Covers rented nodes: a spot pool whose stock falls, an atomic pool as its fallback, and their bills.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8, gpuModel: h100}}
prices: {nodeHour: {h100: 20}}
rented:
- {name: spot, max: 3, gpus: 8, nodeHour: 18, stock: [{at: 1h, nodes: 1}, {at: 3h, nodes: 3}]}
- {name: on-demand, max: 4, gpus: 8, nodeHour: 48, after: 30m, atomic: true}
workload:
  jobs:
  - {id: long, duration: 4h, pods: 2, gpusPerPod: 8}
  - {id: burst, submit: 10m, duration: 2h, pods: 3, gpusPerPod: 8, checkpoint: {interval: 20m}}
  - {id: small, count: 4, submit: 2h, submitEvery: 20m, duration: 30m, gpus: 2}
policies: [per-pod, gang, gang-topology]
