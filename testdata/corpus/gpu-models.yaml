# Covers the what-ifs that name a GPU model: its nodes, its demand, a rule that moves its jobs, and an outage of a hostlist.
apiVersion: gangplan/v1
kind: Scenario
cluster:
  nodes:
    - {name: a1, gpus: 8, gpuModel: NVIDIA-A100-SXM4-80GB}
    - {name: h1, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3}
    - {name: h2, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3}
    - {name: l1, gpus: 8, gpuModel: NVIDIA-L40S}
scale:
  nodes: {a100: 0, h100: 3}
  tenantDemand: {l40s: 2}
outage: h[1-2]@2h+1h
policies: [backfill]
workload:
  jobs:
    - {id: old, count: 2, submitEvery: 1h, gpus: 8, duration: 2h, gpuModels: [a100]}
    - {id: new, count: 3, submitEvery: 1h, gpus: 8, duration: 3h, gpuModels: [h100]}
    - {id: small, count: 2, submitEvery: 1h, gpus: 4, duration: 4h, gpuModels: [l40s]}
  rules:
    - {when: {gpuModel: a100}, set: {gpuModels: [h100]}}
