# Four GPUs on 1, 2 and 4 hosts of g4dn.12xlarge (siasosp23/artifacts, placements-aws.csv). The NIC
# is fitted to BERT on four hosts, and PCIe is assumed. Compute is the step on one GPU or host.
apiVersion: gangplan/v1
kind: Scenario
cluster: {levels: [host], nodes: [{name: h0, gpus: 4}, {name: h1, gpus: 4}, {name: h2, gpus: 4}, {name: h3, gpus: 4}]}
fabric: {profile: custom, domainBusGBps: 6, nics: 1, nicGBps: 0.77}
workload:
  jobs:
  - {id: bert-1, submit: 0h, steps: 10, podSets: [{name: p0, gpusPerPod: 4, node: h0}],
    model: {gradientGB: 0.44, compute: 922ms}}
  - {id: bert-2, submit: 1h, steps: 10, podSets: [{name: p0, gpusPerPod: 2, node: h0}, {name: p1, gpusPerPod: 2, node: h1}],
    model: {gradientGB: 0.44, compute: 922ms}}
  - {id: bert-4, submit: 2h, steps: 10, podSets: [{name: p0, gpusPerPod: 1, node: h0}, {name: p1, gpusPerPod: 1, node: h1}, {name: p2, gpusPerPod: 1, node: h2}, {name: p3, gpusPerPod: 1, node: h3}],
    model: {gradientGB: 0.44, compute: 922ms}}
  - {id: imagenet-20, submit: 3h, steps: 10, podSets: [{name: p0, gpusPerPod: 1, node: h0}, {name: p1, gpusPerPod: 1, node: h1}, {name: p2, gpusPerPod: 1, node: h2}, {name: p3, gpusPerPod: 1, node: h3}],
    model: {name: resnet-50, compute: 161ms}}
  - {id: imagenet-200, submit: 4h, steps: 10, podSets: [{name: p0, gpusPerPod: 1, node: h0}, {name: p1, gpusPerPod: 1, node: h1}, {name: p2, gpusPerPod: 1, node: h2}, {name: p3, gpusPerPod: 1, node: h3}],
    model: {name: resnet-50, compute: 1005ms}}
policies: [gang]
