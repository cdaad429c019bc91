# Covers ResourceQuotas under per-pod: refused pods, their retries, and the operator of a namespace.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 16, gpus: 8}}
timing: logged
notice: {after: 1h, action: suspend}
resourceQuotas: true
policies: [per-pod, gang]
queues: [{name: a, quota: {gpu: 64}}, {name: b, quota: {gpu: 32}}]
workload:
  jobs:
  - {id: a-first, queue: a, duration: 2h, gpus: 8}
  - {id: a-gang, queue: a, submit: 10m, duration: 1h, gpus: 64}
  - {id: b-one, queue: b, submit: 20m, duration: 1h, gpus: 32}
  - {id: b-two, queue: b, submit: 20m, duration: 1h, gpus: 32}
