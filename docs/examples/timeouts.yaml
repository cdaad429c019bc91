apiVersion: gangplan/v1
kind: Study
name: timeouts
scenario:
  cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
  workload: {synthetic: {mix: llm, jobs: 60, load: 1.2}, start: empty}
  policies: [{name: gang, ties: random}, {name: gang-topology, mode: preferred, level: rack}]
  waitForPodsReady: {timeout: 5m, requeuingStrategy: {timestamp: Eviction, backoffBaseSeconds: 60}}
  timing: kubernetes
  until: 2d
matrix:
  waitForPodsReady.timeout: [1m, 2m, 5m, 10m, 30m]
  waitForPodsReady.requeuingStrategy.backoffBaseSeconds: [10, 60, 600]
  seed: 1..3
metrics: [window.wasted_gpu_hours, requeues]
keep: summary
