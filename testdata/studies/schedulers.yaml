# Every scheduler with its defaults. An operator restarts a hung job after an hour.
apiVersion: gangplan/v1
kind: Study
name: schedulers
scenario:
  cluster: {synthetic: {racks: 4, hosts: 8, gpus: 8}}
  infer: false
  workload: {synthetic: {mix: llm, jobs: 400, load: 0.9}, start: empty}
  waitForPodsReady: {timeout: 5m}
  notice: {after: 1h, action: restart}
  timing: kubernetes
matrix:
  policy: [per-pod, gang, gang-topology, volcano, yunikorn, backfill, coscheduling, native-gang]
  seed: 1..10
metrics: [delay.work_seconds, delay.job_seconds, wait.max_seconds]
keep: summary
