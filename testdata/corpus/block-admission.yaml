# Covers blockAdmission: no queue admits a job while an admitted gang is not ready.
apiVersion: gangplan/v1
kind: Scenario
name: block-admission
cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: sick, duration: 1h, pods: 4, gpusPerPod: 8, neverReady: 1}
  - {id: slow, submit: 1m, duration: 1h, pods: 4, gpusPerPod: 8, startup: 290s}
  - {id: large, submit: 10m, duration: 2h, pods: 5, gpusPerPod: 8}
  - {id: small, submit: 2m, submitEvery: 7m, count: 20, duration: 30m, gpus: 4}
  - {id: other, submit: 3m, submitEvery: 9m, count: 10, duration: 20m, gpus: 2, queue: other}
queues:
- {name: main, quota: {gpu: 56}}
- {name: other, quota: {gpu: 8}}
waitForPodsReady:
  timeout: 5m
  blockAdmission: true
  requeuingStrategy: {timestamp: Creation, backoffBaseSeconds: 60, backoffMaxSeconds: 600, backoffLimitCount: 4}
notice: {after: 2h, action: kill}
policies: [gang, gang-topology]
