# Covers kube-scheduler's pod affinity, anti-affinity and topology spread. They influence placement
# but do not prevent gang deadlocks.
apiVersion: gangplan/v1
kind: Scenario
name: affinity
cluster: {synthetic: {racks: 4, hosts: 4, gpus: 8}}
podCreation: interleaved
workload:
  jobs:
  - {id: together, submitEvery: 30m, count: 8, duration: 2h, pods: 6, gpusPerPod: 4, podAffinity: [{level: rack}]}
  - {id: near, submit: 5m, submitEvery: 20m, count: 8, duration: 1h, pods: 4, gpusPerPod: 4, podAffinity: [{level: rack, weight: 100}]}
  - {id: apart, submit: 10m, submitEvery: 40m, count: 6, duration: 2h, pods: 4, gpusPerPod: 2, podAntiAffinity: [{level: host}]}
  - {id: spread, submit: 15m, submitEvery: 30m, count: 6, duration: 1h, pods: 8, gpusPerPod: 2, topologySpreadConstraints: [{level: rack, maxSkew: 1}]}
  - {id: filler, submit: 1m, submitEvery: 4m, count: 90, duration: 50m, gpus: 2}
notice: {after: 3h, action: restart}
until: 1d
policies: [per-pod, {name: per-pod, as: pack, profile: pack}, gang]
