# Eight bytes over 2, 4 and 8 hosts of AWS P3dn with one 100 Gb EFA: published times are 163.4,
# 319.4 and 631.3 us, a ring's two steps of 39 us for every host and 7.6 us. Both constants are
# fitted to these points: the scenario shows that a fabric's latency can grow with its hosts.
apiVersion: gangplan/v1
kind: Scenario
name: EFA latency
cluster: {levels: [host], synthetic: {hosts: 14, gpus: 8, gpuModel: v100}}
fabric: {profile: custom, domainBusGBps: 130, nics: 1, nicGBps: 12.5, hop: 39us, inter: {a0: 1s, b0: 1, a1: 85.6us}}
workload:
  jobs:
  - {id: hosts-2, steps: 1000, pods: 2, gpusPerPod: 8, model: {gradientGB: 0.000000008, compute: 1ms, overlap: 0}}
  - {id: hosts-4, steps: 1000, pods: 4, gpusPerPod: 8, model: {gradientGB: 0.000000008, compute: 1ms, overlap: 0}}
  - {id: hosts-8, steps: 1000, pods: 8, gpusPerPod: 8, model: {gradientGB: 0.000000008, compute: 1ms, overlap: 0}}
policies: [gang]
