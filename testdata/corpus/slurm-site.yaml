# Covers the policy slurm: tiers, limits, the fair tree, preemption, a reservation and a drain on a tree.
apiVersion: gangplan/v1
kind: Scenario
cluster: {nodes: [{name: a, count: 4, gpus: 8, rack: r1}, {name: b, count: 4, gpus: 8, rack: r2}]}
slurm:
  priority: {weightAge: 1000, maxAge: 1d, weightFairShare: 5000, weightJobSize: 500}
  preemption: {type: partition_prio}
  topology: tree
  partitions:
  - {name: main, default: true, qos: shared}
  - {name: lab, nodes: b, priorityTier: 5, preemptMode: off}
  qos: [{name: shared, maxTRESPerUser: {gpu: 32}}]
  accounts:
  - {name: research, shares: 3, users: [user1, user2]}
  - {name: product, grpTRES: {gpu: 24}, users: [user3]}
  reservations: [{name: maintenance, nodes: a, start: 6h, end: 7h}]
  drains: [{nodes: b-3, start: 1h, end: 3h}]
workload:
  jobs:
  - {id: sweep, count: 12, user: user1, gpus: 4, duration: 50m, requestedTime: 2h}
  - {id: train, count: 4, user: user2, gpus: 24, submit: 5m, duration: 2h, requestedTime: 4h}
  - {id: tune, count: 8, user: user3, gpus: 8, submit: 10m, duration: 40m, requestedTime: 1h}
  - {id: demo, user: user2, partition: lab, gpus: 16, submit: 90m, duration: 20m, requestedTime: 30m}
policies: [slurm]
