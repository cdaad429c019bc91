# The large gang's placeholders take the six free nodes, so the short jobs wait. After 15 minutes
# the style Soft gives these nodes to six real pods, which hold them until the other two are free.
# The style Hard fails the large job instead.
apiVersion: gangplan/v1
kind: Scenario
name: trap-yunikorn
cluster: {synthetic: {hosts: 8, gpus: 8}}
workload:
  jobs:
  - {id: running, duration: 4h, gpus: 16}
  - {id: large, submit: 1m, duration: 1h, gpus: 64}
  - {id: short, submit: 2m, submitEvery: 20m, count: 10, duration: 10m, gpus: 8}
policies: [yunikorn, {name: yunikorn, as: hard, style: Hard}, volcano]
