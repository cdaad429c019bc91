# Qwen2.5 with FSDP on 2, 4 and 8 hosts (J. Zhang, InfiniBand vs Ethernet for Multi-Node LLM
# Fine-Tuning). The 7B compute time is that of one host. For 72B, compute and bytes are fitted to
# the two runs on four hosts: its parameters explain only 145 of the 177 GB.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 8, gpus: 8, gpuModel: h100}}
fabric: h100-ndr
workload:
  jobs:
  - {id: 7b-2, submit: 0h, steps: 10, gpus: 16, model: {billionParameters: 7.6, layers: 28, fsdp: true, compute: 502ms}}
  - {id: 7b-4, submit: 1h, steps: 10, gpus: 32, model: {billionParameters: 7.6, layers: 28, fsdp: true, compute: 502ms}}
  - {id: 7b-8, submit: 2h, steps: 10, gpus: 64, model: {billionParameters: 7.6, layers: 28, fsdp: true, compute: 502ms}}
  - {id: 72b-2, submit: 3h, steps: 10, gpus: 16, model: {gradientGB: 177, layers: 80, fsdp: true, compute: 3723ms}}
  - {id: 72b-4, submit: 4h, steps: 10, gpus: 32, model: {gradientGB: 177, layers: 80, fsdp: true, compute: 3723ms}}
  - {id: 72b-8, submit: 5h, steps: 10, gpus: 64, model: {gradientGB: 177, layers: 80, fsdp: true, compute: 3723ms}}
policies: [gang]
