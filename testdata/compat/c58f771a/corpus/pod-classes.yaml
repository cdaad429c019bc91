apiVersion: gangplan/v1alpha1
kind: Scenario
cluster:
  nodes:
  - {name: a, count: 1, gpus: 8, gpuModel: a100}
  - {name: h, count: 1, gpus: 8, gpuModel: h100}
preemption: true
priorityClasses:
  urgent: {value: 1000, kind: WorkloadPriorityClass, pods: {value: 500, preemptionPolicy: Never}}
  batch: {value: 100, kind: WorkloadPriorityClass}
  normal: {value: 50, kind: PriorityClass, default: true}
  spot: {value: 10, kind: PriorityClass}
workload: {trace: {file: attempts.csv, readTiers: true}}
policies: [gang, per-pod]
