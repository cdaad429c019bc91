# The large job reserves the whole cluster. The ten-minute jobs would fit before it, but they
# request no time, so backfill must assume a day and leaves three hosts idle for four hours.
apiVersion: gangplan/v1
kind: Scenario
name: trap-backfill
cluster: {synthetic: {hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: running, duration: 4h, timeLimit: 4h, gpus: 8}
  - {id: large, submit: 1m, duration: 1h, timeLimit: 1h, gpus: 32}
  - {id: short, submit: 2m, submitEvery: 5m, count: 40, duration: 10m, gpus: 8}
policies: [backfill, {name: backfill, as: requested-15m, defaultTime: 15m}]
