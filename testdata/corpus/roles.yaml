# Covers roles: a task, a launcher that waits, executors with a minimum, and pods that end one by one.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {racks: 2, hosts: 3, gpus: 8}}
workload:
  jobs:
    - {id: ring, duration: 1h, gpus: 20, minMember: 3, mpi: {launcherCreationPolicy: WaitForWorkersReady, launcher: {cpu: 2}}}
    - {id: etl, duration: 1h, pods: 4, gpusPerPod: 1, spark: {minExecutors: 2, driver: {memory: 4Gi}}}
    - id: steps
      duration: 1h
      podSets:
        - {name: fetch, gpusPerPod: 0, duration: 5m}
        - {name: train, pods: 4, gpusPerPod: 8, after: [{podSet: fetch, status: Complete}], minReady: 3, stagger: 1s, endsJob: true}
        - {name: board, gpusPerPod: 0, after: [train], optional: true}
policies: [per-pod, gang, gang-topology, volcano, yunikorn]
