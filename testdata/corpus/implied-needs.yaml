# Covers jobs that need a GPU model without naming it: the demand of a100 also doubles the job that selects those nodes, and its 8 GPUs become two pods of 4.
apiVersion: gangplan/v1
kind: Scenario
name: implied-needs
modelFlavors: true
cluster:
  nodes:
    - {name: a, count: 2, gpus: 4, gpuModel: a100, labels: {pool: old}}
    - {name: h, count: 2, gpus: 8, gpuModel: h100}
scale: {tenantDemand: {a100: 2}}
policies: [gang]
workload:
  jobs:
    - {id: any, gpus: 8, duration: 1h}
    - {id: named, gpus: 4, duration: 1h, gpuModels: [a100]}
    - {id: selecting, gpus: 8, duration: 1h, nodeSelector: {pool: old}}
