# Covers speeds by GPU model: a mixed gang, a rule's own speed, a time limit, a training step, and a delivery
# that the default quota follows.
apiVersion: gangplan/v1
kind: Scenario
cluster: {nodes: [{name: old, count: 2, gpus: 8, gpuModel: a100}, {name: new, count: 2, gpus: 8, gpuModel: h100}]}
fabric: legacy-25g
reference: {gpuModel: a100}
speeds: {a100: 1, h100: 2}
events: [{at: 1h, do: add, nodes: "new*"}]
workload:
  jobs:
  - {id: wide, duration: 2h, gpus: 24}
  - {id: train, submit: 10m, duration: 2h, gpus: 16, gpuModels: [h100], model: bert-large}
  - {id: small, tenant: vision, count: 8, submitEvery: 20m, duration: 1h, timeLimit: 90m, gpus: 4}
  rules: [{when: {tenant: vision}, set: {speeds: {h100: 1.4}}}]
policies: [gang, backfill, slurm]
