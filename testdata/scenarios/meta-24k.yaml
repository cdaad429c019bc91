# Meta's published 24k-GPU RoCE cluster (The Llama 3 Herd of Models, 3.3.1): eight pods of 192
# racks with two hosts each, full bisection inside a pod and 7:1 above. Fourteen jobs of 1,024
# and 2,048 GPUs train Llama 3 8B fully sharded, in the order of their pods' numbers.
apiVersion: gangplan/v1
kind: Scenario
name: Meta 24k
cluster:
  levels: [pod, rack, host]
  synthetic: {pods: 8, racks: 192, hosts: 2, gpus: 8, gpuModel: h100}
fabric: {profile: meta-24k, levels: {pod: {oversubscription: 7}}}
workload:
  jobs:
  - {id: large, count: 8, submitEvery: 1m, duration: 4h, gpus: 2048, model: {name: llama-3-8b, fsdp: true}}
  - {id: small, count: 6, submit: 10m, submitEvery: 1m, duration: 4h, gpus: 1024, model: {name: llama-3-8b, fsdp: true}}
policies:
- {name: gang, ties: random}
- {name: gang-topology, mode: preferred, level: pod}
