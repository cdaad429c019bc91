apiVersion: gangplan/v1alpha1
kind: Scenario
name: imported
cluster:
  levels: [tier-2, rack, host]
  nodes:
    - {name: a1, gpus: 8, cpu: 128, memory: 1Ti, path: [top, left], labels: {topology.volcano.sh/tier-1: left, topology.volcano.sh/tier-2: top}}
    - {name: a2, gpus: 8, cpu: 128, memory: 1Ti, path: [top, left], labels: {topology.volcano.sh/tier-1: left, topology.volcano.sh/tier-2: top}}
    - {name: b1, gpus: 8, cpu: 128, memory: 1Ti, path: [top, right], labels: {row: b, topology.volcano.sh/tier-1: right, topology.volcano.sh/tier-2: top}}
    - {name: b2, gpus: 8, cpu: 128, memory: 1Ti, path: [top, right], labels: {topology.volcano.sh/tier-1: right, topology.volcano.sh/tier-2: top}}
  levelLabels: {topology.volcano.sh/tier-1: rack, topology.volcano.sh/tier-2: tier-2}
  imported: true
workload:
  synthetic:
    mix: deep-learning
    jobs: 1000
    load: 0.8
    shares:
      - {queue: default, gpus: 8, gpusPerPod: 8, cpuPerGPU: 12, memoryPerGPU: 96Gi}
      - {queue: research, gpus: 24, gpusPerPod: 8, cpuPerGPU: 12, memoryPerGPU: 96Gi}
queues:
  - {name: default, quota: {gpu: 8}, cohort: root}
  - {name: research, quota: {gpu: 24}, cohort: root, borrowingLimit: {gpu: 4}}
cohorts:
  - {name: root, quota: {gpu: 0}}
policies:
  - {name: volcano, actions: 'enqueue, allocate, reclaim', queues: 'default(weight=1), research(capability.gpu=28 capability.memory=3072Gi reclaimable=false weight=3)', tiers: 'gang(enablePreemptable=false); proportion, binpack(binpack.resources=nvidia.com/gpu binpack.resources.nvidia.com/gpu=5)'}
  - {name: per-pod}
  - {name: gang, podPreemption: "on"}
notModelled: [Volcano's action shuffle, Volcano's plugin sla, 'nested: ... of Volcano''s plugin binpack']
assumed: ['the queues are those of volcano: other policies see one cohort with their GPU shares and limits']
# written by gangplan, sha256:3281957af132e2448b1ea894f406a137b4bcff464cfc2eb7239302d703605142
