# Two days of small jobs that just fit, and one among them that needs every node. StrictFIFO
# holds the small jobs back until the large one has started; BestEffortFIFO lets them pass,
# and the large one starves until they end.
apiVersion: gangplan/v1
kind: Scenario
name: strict or best effort
cluster: {nodes: [{name: n, count: 8, gpus: 8}]}
workload:
  jobs:
  - {id: small, count: 288, submitEvery: 10m, duration: 2h30m, gpus: 4}
  - {id: large, submit: 6h, duration: 2h, gpus: 64}
policies:
- {name: gang, as: StrictFIFO, strategy: StrictFIFO}
- {name: gang, as: BestEffortFIFO, strategy: BestEffortFIFO}
starvation: {after: 12h}
