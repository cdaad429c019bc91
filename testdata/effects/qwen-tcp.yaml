# The jobs of qwen-ib.yaml over TCP, at the 3.19 GB/s that nccl-tests measured there.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 8, gpus: 8, gpuModel: h100}}
fabric: {profile: h100-ndr, nics: 1, nicGBps: 3.19, netEfficiency: 1}
workload:
  jobs:
  - {id: 7b-2, submit: 0h, steps: 10, gpus: 16, model: {billionParameters: 7.6, layers: 28, fsdp: true, compute: 502ms}}
  - {id: 7b-4, submit: 1h, steps: 10, gpus: 32, model: {billionParameters: 7.6, layers: 28, fsdp: true, compute: 502ms}}
  - {id: 7b-8, submit: 2h, steps: 10, gpus: 64, model: {billionParameters: 7.6, layers: 28, fsdp: true, compute: 502ms}}
  - {id: 72b-2, submit: 3h, steps: 10, gpus: 16, model: {gradientGB: 177, layers: 80, fsdp: true, compute: 3723ms}}
  - {id: 72b-4, submit: 4h, steps: 10, gpus: 32, model: {gradientGB: 177, layers: 80, fsdp: true, compute: 3723ms}}
  - {id: 72b-8, submit: 5h, steps: 10, gpus: 64, model: {gradientGB: 177, layers: 80, fsdp: true, compute: 3723ms}}
  - {id: 72b-derived, submit: 6h, steps: 10, gpus: 32, model: {billionParameters: 72.7, layers: 80, fsdp: true, compute: 3723ms}}
policies: [gang]
