apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {nodes: [{name: a, count: 2, gpus: 8, gpuModel: a100}, {name: h, count: 2, gpus: 8, gpuModel: h100}]}
queues: [{name: old, quota: {gpu: 16}}, {name: new, quota: {gpu: 8}}]
maxTime: 2h
restartTime: 5m
workload:
  jobs:
    - {id: a, count: 12, submitEvery: 30m, duration: 5h, gpus: 8, queue: old, gpuModels: [a100]}
    - {id: h, count: 24, submitEvery: 10m, duration: 1h, gpus: 4, queue: new, gpuModels: [h100]}
policies: [gang, backfill]
