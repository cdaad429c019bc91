# Rack a has the cluster's only empty host. A job of one GPU prefers a rack, so Kueue takes the tightest one, and the pod
# breaks up that host. The training job then waits 10h. With `topology: {unconstrained: true}` on notebook, no job waits.
apiVersion: gangplan/v1
kind: Scenario
name: trap-gang-topology
cluster:
  nodes:
  - {name: a0, gpus: 8, rack: a}
  - {name: a1, gpus: 8, rack: a}
  - {name: b0, gpus: 8, rack: b}
  - {name: b1, gpus: 8, rack: b}
workload:
  jobs:
  - {id: full, gpus: 8, duration: 10h, node: a0}
  - {id: left, gpus: 1, duration: 10h, node: b0}
  - {id: right, gpus: 1, duration: 10h, node: b1}
  - {id: notebook, gpus: 1, duration: 10h, submit: 1m}
  - {id: training, gpus: 8, duration: 1h, submit: 2m}
policies: [gang, gang-topology]
packing: true
