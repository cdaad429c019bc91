# Ten half-hour, one-node jobs arrive every hour for a day: five node-hours of work per hour. Five
# nodes are exactly enough. With five to nine, the last jobs of each burst wait a full round.
apiVersion: gangplan/v1
kind: Scenario
name: bursts
cluster: {nodes: [{name: n, count: 4, gpus: 8}]}
workload:
  jobs:
  - {id: a, count: 24, submitEvery: 1h, duration: 30m, gpus: 8}
  - {id: b, count: 24, submitEvery: 1h, duration: 30m, gpus: 8}
  - {id: c, count: 24, submitEvery: 1h, duration: 30m, gpus: 8}
  - {id: d, count: 24, submitEvery: 1h, duration: 30m, gpus: 8}
  - {id: e, count: 24, submitEvery: 1h, duration: 30m, gpus: 8}
  - {id: f, count: 24, submitEvery: 1h, duration: 30m, gpus: 8}
  - {id: g, count: 24, submitEvery: 1h, duration: 30m, gpus: 8}
  - {id: h, count: 24, submitEvery: 1h, duration: 30m, gpus: 8}
  - {id: i, count: 24, submitEvery: 1h, duration: 30m, gpus: 8}
  - {id: j, count: 24, submitEvery: 1h, duration: 30m, gpus: 8}
queues: [{name: default, strategy: StrictFIFO}]
policies: [gang]
