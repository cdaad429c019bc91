# Four gangs arrive together on a cluster that holds two. Their pods are created concurrently, as by
# the Job controller, so per-pod scheduling binds a part of each.
apiVersion: gangplan/v1
kind: Scenario
name: gang or not
cluster: {nodes: [{name: n, count: 8, gpus: 8}]}
workload:
  jobs:
  - {id: gang, count: 4, duration: 2h, pods: 4, gpusPerPod: 8}
  - {id: late, submit: 1h, duration: 1h, pods: 2, gpusPerPod: 8}
podCreation: interleaved
policies: [per-pod, gang, gang-topology]
until: 8h
