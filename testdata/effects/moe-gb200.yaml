# NVIDIA's Megatron-Bridge benchmarks in one NVL72 rack. The shipped models have these step times.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 18, gpus: 4, gpuModel: gb200, nvlinkHosts: 18}}
fabric: gb200-nvl72
workload:
  jobs:
  - {id: expert-64, submit: 0h, steps: 10, gpus: 64, model: gpt-oss-120b}
  - {id: dense, submit: 1h, steps: 10, gpus: 8, model: llama-3-8b}
policies: [gang]
