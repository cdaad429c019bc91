# A day on Meta's published RoCE fabric (The Llama 3 Herd of Models, 3.3.1): eight blocks with full
# bandwidth inside and uplinks oversubscribed 7:1. A block has 48 racks here, and 192 there.
# The jobs follow the statistics of the Kalos cluster (Hu et al., NSDI 2024): most are small, and
# those of 256 GPUs and more have 96 % of the GPU-hours. The same arrivals meet three schedulers.
apiVersion: gangplan/v1
kind: Scenario
name: demo
cluster:
  levels: [block, rack, host]
  synthetic: {blocks: 8, racks: 48, hosts: 2, gpus: 8, gpuModel: h100}
fabric: meta-24k
workload:
  synthetic: {mix: pretraining, jobs: 2048, load: 1.0}
  start: empty
policies:
  # Among equally good nodes kube-scheduler picks at random.
  - {name: per-pod, ties: random}
  - {name: gang, ties: random}
  - {name: gang-topology, mode: preferred, level: block}
steps: true
waitForPodsReady: {timeout: 5m, requeuingStrategy: {timestamp: Eviction, backoffBaseSeconds: 60, backoffMaxSeconds: 3600}}
notice: {after: 1h, action: restart}
timing: kubernetes
until: 1d
seed: 1
infer: false
