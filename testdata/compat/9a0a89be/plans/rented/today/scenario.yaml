apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8, gpuModel: a100}}
workload: {jobs: [{id: small, count: 80, submitEvery: 3h, duration: 2h, gpus: 8}, {id: wide, count: 40, submitEvery: 6h, duration: 2h, gpus: 16}]}
policies:
  - {name: gang}
prices: {currency: USD, nodeHour: {a100: 12}}
rented:
  - {name: spot, max: 1, gpus: 8, gpuModel: a100, nodeHour: 18, stock: [{at: 30m, nodes: 0}, {at: 3h, nodes: 1}]}
  - {name: cloud, max: 4, gpus: 8, gpuModel: h100, nodeHour: 48, after: 10m, atomic: true}
# written by gangplan, sha256:093ec10052f7f9c3efb0fc50f122652e2ba8031d824deb03a08e5e22346e720d (plan)
