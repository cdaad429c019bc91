# How long should a gang wait for its pods before it goes back into the queue? On a full
# cluster kube-scheduler can bind half of a gang; the readiness timeout decides how long
# its GPUs idle. Every timeout meets the same arrivals, at two loads, for three seeds.
apiVersion: gangplan/v1
kind: Study
name: readiness timeout
scenario:
  cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
  infer: false
  workload: {synthetic: {mix: llm, jobs: 60, load: 1}, start: empty}
  timing: kubernetes
  until: 1d
matrix:
  policy: [gang, gang-topology]
  waitForPodsReady.timeout: [1m, 5m, 15m]
  scale.load: [1, 1.5]
  seed: 1..3
metrics: [wait.p95_seconds, window.wasted_gpu_hours, requeues]
