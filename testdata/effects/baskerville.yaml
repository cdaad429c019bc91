# T. Lazauskas, The Impact of GPU Networking (Baskerville): data-parallel GPT-2 on hosts of four
# A100, every one linked to every other, with one port of HDR200. Bus bandwidth: 1.416 GB in
# 16.6 ms between two GPUs, 85.4 GB/s over one of a GPU's three links (among all four 236 were
# measured, which is 3 x 78.7); of the port's 25 GB/s an all-reduce over two hosts reached 11.6.
# No overlap was seen. The same job on GPUs of one host and on one GPU of each of
# several.
apiVersion: gangplan/v1
kind: Scenario
name: Baskerville
cluster: {levels: [host], synthetic: {hosts: 16, gpus: 4, gpuModel: a100}}
fabric: {profile: custom, domainBusGBps: 256, domainLinks: mesh, nics: 1, nicGBps: 25, netEfficiency: 0.465}
workload:
  jobs:
  - {id: together-2, steps: 1000, pods: 2, gpusPerPod: 1, node: host-00, model: gpt-2-large}
  - {id: together-4, steps: 1000, pods: 4, gpusPerPod: 1, node: host-01, model: gpt-2-large}
  - id: apart-2
    steps: 1000
    model: gpt-2-large
    podSets: [{name: a, gpusPerPod: 1, node: host-02}, {name: b, gpusPerPod: 1, node: host-03}]
  - id: apart-4
    steps: 1000
    model: gpt-2-large
    podSets:
    - {name: a, gpusPerPod: 1, node: host-04}
    - {name: b, gpusPerPod: 1, node: host-05}
    - {name: c, gpusPerPod: 1, node: host-06}
    - {name: d, gpusPerPod: 1, node: host-07}
  # 85 M parameters in bf16; a second of computation in a step is assumed.
  - {id: small-together, steps: 1000, pods: 2, gpusPerPod: 1, node: host-08, model: {gradientGB: 0.17, compute: 1s, overlap: 0}}
  - id: small-apart
    steps: 1000
    model: {gradientGB: 0.17, compute: 1s, overlap: 0}
    podSets: [{name: a, gpusPerPod: 1, node: host-09}, {name: b, gpusPerPod: 1, node: host-10}]
policies: [per-pod]
