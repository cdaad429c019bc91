# Covers a cap on run times: long jobs are stopped, queue as the youngest and pay for a restart.
# One of them writes checkpoints and loses a node, and one ends at its own time limit.
apiVersion: gangplan/v1
kind: Scenario
name: max-time
cluster: {synthetic: {hosts: 4, gpus: 8}}
maxTime: 4h
workload:
  jobs:
  - {id: train, duration: 15h, pods: 2, gpusPerPod: 8, checkpoint: {interval: 1h, cost: 2m}}
  - {id: limited, duration: 20h, timeLimit: 9h, gpus: 8}
  - {id: almost, duration: 4h5m, gpus: 8}
  - {id: small, submit: 10m, submitEvery: 40m, count: 12, duration: 1h, gpus: 4}
events:
- {at: 6h30m, node: host-1, do: down, for: 1h}
policies: [gang, backfill]
