# Nothing is reserved for the large job, so small jobs pass it until they stop coming.
apiVersion: gangplan/v1
kind: Scenario
name: trap-native-gang
cluster: {synthetic: {hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: small, submitEvery: 10m, count: 144, duration: 30m, timeLimit: 1h, gpus: 4}
  - {id: large, submit: 1h, duration: 1h, timeLimit: 2h, gpus: 32}
starvation: {after: 6h}
policies: [native-gang, backfill]
