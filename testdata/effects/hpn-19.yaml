# Alibaba HPN (SIGCOMM '24): 2,304 GPUs on 19 segments of the network before it (DCN+, 16 hosts to
# a segment). Between segments the flows of a host are hashed on equal paths and collide: 16 flows
# on 16 to 64 paths reach 0.60 to 0.68 of their share, here 0.62 of a host's 372 GB/s. hpn-3.yaml
# is the same job on HPN. Published: an all-reduce 1.59 times as fast and 14.9 % more throughput;
# how much of a step is exposed communication is not. With a quarter of it both come out.
apiVersion: gangplan/v1
kind: Scenario
name: DCN+, 19 segments
cluster: {levels: [pod, segment, host], synthetic: {pods: 1, segments: 19, hosts: 16, gpus: 8, gpuModel: h800}}
fabric: {profile: hpn7, levels: {pod: {oversubscription: 1}, segment: {hostGBps: 231}}}
workload:
  jobs:
  - {id: llm, steps: 1000, pods: 288, gpusPerPod: 8, model: {gradientGB: 2.06, tensor: 8, pipeline: 8, compute: 258ms, overlap: 0}}
policies: [gang]
