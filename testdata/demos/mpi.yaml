# Two MPI jobs of 6 workers arrive together on 8 hosts. A launcher waits for all its workers.
apiVersion: gangplan/v1
kind: Scenario
name: mpi
cluster: {synthetic: {hosts: 8, gpus: 8}}
workload:
  jobs:
  - {id: ring, count: 2, duration: 1h, pods: 6, gpusPerPod: 8, mpi: WaitForWorkersReady}
podCreation: interleaved
until: 4h
policies: [per-pod, gang, volcano]
