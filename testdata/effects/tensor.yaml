# A 3B model with tensor parallelism 2 to 32 (Hugging Face, Ultra-Scale Playbook). Only the chart is
# known: the shape of Llama 3.2 3B and micro-batches of 4 x 4,096 tokens are assumed with its values in
# view, and compute is fitted to tensor 2. Every GPU does the same work in a step.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 8, gpus: 8, gpuModel: h100}}
fabric: h100-ndr
workload:
  jobs:
  - {id: tensor-2, submit: 0h, steps: 10, gpus: 2,
    model: {billionParameters: 3.2, layers: 28, hidden: 3072, tokens: 16384, microBatches: 2, tensor: 2, compute: 1078ms}}
  - {id: tensor-4, submit: 1h, steps: 10, gpus: 4,
    model: {billionParameters: 3.2, layers: 28, hidden: 3072, tokens: 16384, microBatches: 4, tensor: 4, compute: 1078ms}}
  - {id: tensor-8, submit: 2h, steps: 10, gpus: 8,
    model: {billionParameters: 3.2, layers: 28, hidden: 3072, tokens: 16384, microBatches: 8, tensor: 8, compute: 1078ms}}
  - {id: tensor-16, submit: 3h, steps: 10, gpus: 16,
    model: {billionParameters: 3.2, layers: 28, hidden: 3072, tokens: 16384, microBatches: 16, tensor: 16, compute: 1078ms}}
  - {id: tensor-32, submit: 4h, steps: 10, gpus: 32,
    model: {billionParameters: 3.2, layers: 28, hidden: 3072, tokens: 16384, microBatches: 32, tensor: 32, compute: 1078ms}}
policies: [gang]
