# 60 days of training on 512 nodes, each of which fails every 240 days and takes 2 to repair.
apiVersion: gangplan/v1
kind: Scenario
name: failures
cluster: {synthetic: {hosts: 512, gpus: 8}}
failures: {meanUptime: 240d, meanRepair: 2d}
spares: 8
workload:
  jobs:
  - {id: train, gpus: 4096, duration: 60d, startup: 10m, checkpoint: {interval: optimal, cost: 1m}}
prices: {currency: USD, gpuHour: {default: 2}}
policies: [gang-topology]
