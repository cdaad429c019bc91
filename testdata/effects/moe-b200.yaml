# The jobs of moe-gb200.yaml on hosts of 8 GPUs. The compute time of GPT-OSS is scaled by peak FLOP/s.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 8, gpus: 8, gpuModel: b200}}
fabric: b200-400g
workload:
  jobs:
  - {id: expert-64, submit: 0h, steps: 10, gpus: 64, model: gpt-oss-120b}
  - {id: expert-8, submit: 1h, steps: 10, gpus: 64, model: {name: gpt-oss-120b, expert: 8}}
  - {id: dense, submit: 2h, steps: 10, gpus: 8, model: llama-3-8b}
policies: [gang]
