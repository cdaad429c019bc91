apiVersion: gangplan/v1alpha1
kind: Scenario
name: failures
cluster: {synthetic: {hosts: 5, gpus: 8}}
failures: {meanUptime: 5d, meanRepair: 6h}
spares: 1
workload:
  jobs:
  - {id: large, gpus: 24, duration: 10d, checkpoint: {interval: optimal, cost: 1m}}
  - {id: small, count: 4, submitEvery: 6h, gpus: 8, duration: 1d}
prices: {currency: USD, gpuHour: {default: 3}}
policies: [gang, slurm]
