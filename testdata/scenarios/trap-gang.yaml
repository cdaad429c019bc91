# Small jobs leave six GPUs free on each host. Quota admits the training job, although no host can
# take one of its pods, and the readiness timeout requeues it until the small jobs end.
apiVersion: gangplan/v1
kind: Scenario
name: trap-gang
cluster: {synthetic: {hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: small, count: 4, duration: 4h, gpus: 2}
  - {id: training, submit: 1m, duration: 1h, pods: 2, gpusPerPod: 8}
waitForPodsReady: {timeout: 5m}
policies: [gang, gang-topology]
