# Horovod's published scaling (docs/benchmarks.md): 512 P100 on 128 hosts with 25 Gb RoCE against
# one GPU. Each job trains on one GPU and on all of them; scaling efficiency is the ratio of the
# two. Overlap is the default; the bracket of VGG-16 is that of no overlap and all of it. Inception V3:
# 23.8 M parameters in fp32, 64 images at 142 a second (TensorFlow's published benchmarks, as recalled).
apiVersion: gangplan/v1
kind: Scenario
name: Horovod
cluster: {levels: [host], synthetic: {hosts: 129, gpus: 4, gpuModel: p100}}
fabric: legacy-25g
workload:
  jobs:
  - {id: vgg-1, steps: 100, pods: 1, gpusPerPod: 1, node: host-128, model: vgg-16}
  - {id: vgg-1-exposed, steps: 100, pods: 1, gpusPerPod: 1, node: host-128, model: {name: vgg-16, overlap: 0}}
  - {id: inception-1, steps: 100, pods: 1, gpusPerPod: 1, node: host-128, model: {gradientGB: 0.0952, compute: 451ms}}
  - {id: vgg-512, steps: 100, pods: 128, gpusPerPod: 4, model: vgg-16}
  - {id: vgg-512-exposed, submit: 1h, steps: 100, pods: 128, gpusPerPod: 4, model: {name: vgg-16, overlap: 0}}
  - {id: vgg-512-hidden, submit: 2h, steps: 100, pods: 128, gpusPerPod: 4, model: {name: vgg-16, overlap: 1}}
  - {id: inception-512, submit: 3h, steps: 100, pods: 128, gpusPerPod: 4, model: {gradientGB: 0.0952, compute: 451ms}}
policies: [gang]
