# Covers the queueing strategies: behind a large gang at the head of a StrictFIFO queue GPUs stay
# idle, and in a BestEffortFIFO queue small jobs pass it until it starves.
apiVersion: gangplan/v1
kind: Scenario
name: fifo
cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: small, submitEvery: 3m, count: 240, duration: 45m, gpus: 4}
  - {id: large, submit: 1h, duration: 3h, pods: 8, gpusPerPod: 8}
  - {id: medium, submit: 30m, submitEvery: 50m, count: 10, duration: 2h, pods: 2, gpusPerPod: 8}
starvation: {after: 6h}
policies:
- {name: gang, as: strict, strategy: StrictFIFO}
- {name: gang, as: best-effort, strategy: BestEffortFIFO}
- {name: gang-topology, as: strict-topology, strategy: StrictFIFO}
- {name: gang-topology, as: best-effort-topology, strategy: BestEffortFIFO}
