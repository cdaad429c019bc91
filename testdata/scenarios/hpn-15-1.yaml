# Alibaba HPN 7.0 (SIGCOMM '24): pods of 15 segments with 128 hosts each, full bisection inside a
# pod and 15:1 between pods. The same jobs as in meta-24k.yaml.
apiVersion: gangplan/v1
kind: Scenario
name: HPN, two pods
cluster:
  levels: [pod, segment, host]
  synthetic: {pods: 2, segments: 15, hosts: 128, gpus: 8, gpuModel: h800}
fabric: hpn7
workload:
  jobs:
  - {id: large, count: 8, submitEvery: 1m, duration: 4h, gpus: 2048, model: {name: llama-3-8b, fsdp: true}}
  - {id: small, count: 6, submit: 10m, submitEvery: 1m, duration: 4h, gpus: 1024, model: {name: llama-3-8b, fsdp: true}}
policies:
- {name: gang, ties: random}
- {name: gang-topology, mode: preferred, level: pod}
