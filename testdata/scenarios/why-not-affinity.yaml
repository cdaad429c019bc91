# Two racks of eight hosts with 8 GPUs each; one host of each rack is taken for the day, so
# seven are free. Two jobs want eight hosts. "close" asks with pod affinity to be in one
# rack, "even" asks with a topology spread constraint to be evenly in both. There are 14
# free hosts: each job could run by itself, one after the other.
apiVersion: gangplan/v1
kind: Scenario
name: why not affinity
cluster: {synthetic: {racks: 2, hosts: 8, gpus: 8}}
workload:
  jobs:
  - {id: taken-0, duration: 1d, gpusPerPod: 8, node: host-00}
  - {id: taken-1, duration: 1d, gpusPerPod: 8, node: host-08}
  - {id: close, submit: 1m, duration: 1h, pods: 8, gpusPerPod: 8, podAffinity: [{level: rack}]}
  - id: even
    submit: 2m
    duration: 1h
    pods: 8
    gpusPerPod: 8
    topologySpreadConstraints: [{level: rack, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]
policies:
- per-pod
- gang
until: 20h
