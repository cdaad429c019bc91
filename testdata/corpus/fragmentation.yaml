# Covers the node scorers of the fragmentation literature, GPU sharing and fragmentation sampling.
# Pods with fractional and whole GPUs churn until no node is empty.
apiVersion: gangplan/v1
kind: Scenario
name: fragmentation
cluster:
  nodes:
  - {name: a, count: 6, gpus: 8, model: a100, rack: r0}
  - {name: b, count: 6, gpus: 4, model: v100, rack: r1}
  - {name: c, count: 4, gpus: 2, model: t4, rack: r1}
workload:
  jobs:
  - {id: quarter, submitEvery: 2m, count: 120, duration: 3h, gpusPerPod: 0.25}
  - {id: half, submit: 1m, submitEvery: 3m, count: 80, duration: 150m, gpusPerPod: 0.5, gpuModels: [a100, v100]}
  - {id: one, submit: 2m, submitEvery: 4m, count: 60, duration: 2h, gpusPerPod: 1}
  - {id: four, submit: 20m, submitEvery: 25m, count: 12, duration: 90m, gpusPerPod: 4}
  - {id: eight, submit: 30m, submitEvery: 45m, count: 8, duration: 1h, gpusPerPod: 8, gpuModels: [a100]}
sample: 15m
policies:
- {name: per-pod, as: spread}
- {name: per-pod, as: best-fit, profile: best-fit}
- {name: per-pod, as: fgd, profile: fgd}
- {name: per-pod, as: gpu-packing, profile: gpu-packing}
- {name: per-pod, as: dot-product, profile: dot-product}
- {name: per-pod, as: random, profile: random}
