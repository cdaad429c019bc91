# Fifteen of the large job's sixteen pods fit. That is within 10 %, so they wait in Permit round
# after round, and a short job starts only when a round ends.
apiVersion: gangplan/v1
kind: Scenario
name: trap-coscheduling
cluster: {synthetic: {hosts: 16, gpus: 8}}
workload:
  jobs:
  - {id: running, duration: 8h, gpus: 1}
  - {id: large, submit: 1m, duration: 1h, gpus: 128}
  - {id: short, submit: 2m, submitEvery: 47m, count: 10, duration: 5m, gpus: 8}
policies: [{name: coscheduling, permitTimeout: 10m}, native-gang]
