# Two days on 32 hosts with 8 GPUs each, in four racks whose uplinks are oversubscribed
# 7:1. The mix is rich in gangs: a third of the GPU-hours are in jobs of 32 GPUs and more.
# The same arrivals meet three schedulers.
apiVersion: gangplan/v1
kind: Scenario
name: four racks
cluster:
  synthetic: {zones: 1, racks: 4, hosts: 8, gpus: 8, gpuModel: h100}
fabric:
  profile: h100-ndr
  levels: {rack: {oversubscription: 7}}
workload:
  synthetic: {mix: llm, jobs: 400, load: 1.0}
  start: empty
policies:
  # Among equally good nodes kube-scheduler picks at random.
  - {name: per-pod, ties: random}
  - {name: gang, ties: random}
  - {name: gang-topology, mode: preferred, level: rack}
waitForPodsReady: {timeout: 5m, requeuingStrategy: {timestamp: Eviction, backoffBaseSeconds: 60, backoffMaxSeconds: 3600}}
notice: {after: 1h, action: restart}
timing: kubernetes
until: 2d
seed: 3
infer: false
