# Covers Slurm's limits on a GPU type and on run minutes, and the choice of the fullest node.
apiVersion: gangplan/v1
kind: Scenario
cluster: {nodes: [{name: a, count: 2, gpus: 8, gpuModel: a100}, {name: h, count: 2, gpus: 8, gpuModel: h100}]}
slurm:
  scheduler: {nodeChoice: fullest}
  qos: [{name: normal, maxTRESPerUser: {gpuTypes: {h100: 8}}}]
  accounts: [{name: lab, grpTRESRunMins: {gpu: 2000}}]
workload:
  jobs:
  - {id: fast, count: 3, user: ann, gpus: 8, gpuModels: [h100], duration: 1h, requestedTime: 2h}
  - {id: long, count: 4, user: bo, account: lab, gpus: 3, duration: 3h, requestedTime: 4h}
policies: [slurm]
