# One pod fails in each of ten running gangs, at intervals of just over ten seconds. The Job
# controller recreates it after a fixed ten seconds, so a recoveryTimeout below or slightly above
# that evicts every gang.
apiVersion: gangplan/v1
kind: Study
name: recovery timeout
scenario:
  cluster: {nodes: [{name: n, count: 40, gpus: 1}]}
  workload:
    jobs: [{id: gang, count: 10, pods: 4, gpusPerPod: 1, duration: 10m, startup: 1s, checkpoint: {interval: 1m}}]
  events:
  - {at: 100s, do: failPod, job: gang-0, pod: 1}
  - {at: 110.1s, do: failPod, job: gang-1, pod: 1}
  - {at: 120.2s, do: failPod, job: gang-2, pod: 1}
  - {at: 130.3s, do: failPod, job: gang-3, pod: 1}
  - {at: 140.4s, do: failPod, job: gang-4, pod: 1}
  - {at: 150.5s, do: failPod, job: gang-5, pod: 1}
  - {at: 160.6s, do: failPod, job: gang-6, pod: 1}
  - {at: 170.7s, do: failPod, job: gang-7, pod: 1}
  - {at: 180.8s, do: failPod, job: gang-8, pod: 1}
  - {at: 190.9s, do: failPod, job: gang-9, pod: 1}
  timing: {preset: kubernetes, termination: 1s}
  kueue: v0.17.0
  waitForPodsReady: {timeout: 5m, requeuingStrategy: {backoffBaseSeconds: 60}}
matrix:
  policy: [gang]
  waitForPodsReady.recoveryTimeout: [5s, 10s, 11s, 12s, 13s, 30s]
metrics: [evictions.pods_ready, requeues, jct.mean_seconds]
