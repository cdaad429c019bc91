# Eight hosts with a quota for nine, because one host is in repair. A gang of eight is admitted
# while another job holds one host. Seven of its pods bind, waitForPodsReady evicts it, and it runs
# once the host is free.
apiVersion: gangplan/v1
kind: Scenario
name: seven-of-eight
cluster: {nodes: [{name: h, count: 8, gpus: 8}]}
queues:
- {name: research, quota: {gpu: 72}}
workload:
  jobs:
  - {id: single, submit: 0s, duration: 9s, pods: 1, gpusPerPod: 8}
  - {id: train, submit: 2s, duration: 4s, pods: 8, gpusPerPod: 8}
policies: [gang]
waitForPodsReady: {timeout: 5s, requeuingStrategy: {backoffBaseSeconds: 2}}
timing: {preset: kubernetes, start: {median: 1s, p99: 1s, initMin: 0s, initMax: 0s}, termination: 500ms}
