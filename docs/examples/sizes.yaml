apiVersion: gangplan/v1
kind: Study
name: sizes
scenario:
  cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
  workload: {synthetic: {mix: llm, jobs: 120, load: 1.4}, start: empty}
  policies: [{name: gang, ties: random}, {name: gang-topology, mode: preferred, level: rack}]
  waitForPodsReady: {timeout: 5m}
  timing: kubernetes
matrix:
  scale.cluster: [1, 1.25, 1.5, 2, 3]
  seed: 1..3
keep: summary
