# A job needs 8 rented nodes for 6h. Seven boot at once, and the eighth is out of stock for 4h.
apiVersion: gangplan/v1
kind: Scenario
name: cloud
cluster: {nodes: []}
rented:
- name: cloud
  max: 8
  gpus: 8
  gpuModel: h100
  nodeHour: 48 # made up
  boot: 5m
  idle: 10m
  atomic: false
  stock: [{at: 0s, nodes: 7}, {at: 4h, nodes: 8}]
prices: {currency: USD}
workload:
  jobs:
  - {id: train, duration: 6h, pods: 8, gpusPerPod: 8}
policies: [gang]
