# Victim searches and image locality: two priorities overload 6,000 hosts.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {racks: 240, hosts: 25, gpus: 8}}
workload:
  jobs:
  - {id: a, count: 4000, submitEvery: 8s, duration: 50m, gpus: 1, image: notebook, imageSize: 2Gi}
  - {id: b, count: 4000, submitEvery: 9s, duration: 65m, gpus: 4, priority: 1}
  - {id: c, count: 4000, submitEvery: 10s, duration: 80m, gpus: 16, image: trainer, imageSize: 2Gi}
  - {id: d, count: 4000, submitEvery: 11s, duration: 95m, gpus: 32, priority: 1}
  - {id: e, count: 4000, submitEvery: 12s, duration: 110m, gpus: 64}
policies: [per-pod]
timing: kubernetes
