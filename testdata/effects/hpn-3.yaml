# The job of hpn-19.yaml on Alibaba HPN: three segments of 128 hosts, whose two planes leave no
# flows to collide.
apiVersion: gangplan/v1
kind: Scenario
name: HPN, 3 segments
cluster: {levels: [pod, segment, host], synthetic: {pods: 1, segments: 3, hosts: 128, gpus: 8, gpuModel: h800}}
fabric: hpn7
workload:
  jobs:
  - {id: llm, steps: 1000, pods: 288, gpusPerPod: 8, model: {gradientGB: 2.06, tensor: 8, pipeline: 8, compute: 258ms, overlap: 0}}
policies: [gang]
