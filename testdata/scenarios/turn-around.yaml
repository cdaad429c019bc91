# Twenty gangs of eight pods each run for 20 s on eight GPUs. All are submitted at once, so any gap
# between two of them is control-plane latency.
apiVersion: gangplan/v1
kind: Scenario
name: turn-around
cluster: {nodes: [{name: n, count: 8, gpus: 1}]}
workload:
  jobs:
  - {id: gang, count: 20, pods: 8, gpusPerPod: 1, duration: 20s, startup: 1s}
timing: kubernetes
kueue: v0.17.0
policies:
- {name: gang, as: BestEffortFIFO, strategy: BestEffortFIFO}
- {name: gang, as: StrictFIFO, strategy: StrictFIFO}
- {name: gang-topology, as: topology}
