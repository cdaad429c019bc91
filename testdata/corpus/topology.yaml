# Covers required, preferred and unconstrained topology requests, slices of eight pods per rack, a
# leader with workers, and a gang too large for any block. The policies vary the placement algorithm
# and the Kueue version; one uses quota alone.
apiVersion: gangplan/v1
kind: Scenario
name: topology
cluster: {levels: [zone, block, rack, host], synthetic: {zones: 2, blocks: 2, racks: 2, hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: rack, submitEvery: 9m, count: 12, duration: 2h, pods: 4, gpusPerPod: 8, topology: {required: rack}}
  - {id: half, submit: 2m, submitEvery: 5m, count: 20, duration: 90m, pods: 2, gpusPerPod: 8, topology: {preferred: rack}}
  - {id: block, submit: 15m, submitEvery: 40m, count: 4, duration: 3h, pods: 8, gpusPerPod: 8, topology: {required: block}}
  - {id: slices, submit: 20m, submitEvery: 1h, count: 3, duration: 2h, pods: 16, gpusPerPod: 4, topology: {preferred: zone, slices: [{level: rack, size: 8}]}}
  - id: leader
    submit: 30m
    duration: 2h
    podSets:
    - {name: leader, gpusPerPod: 0, topology: {preferred: block, group: all}}
    - {name: workers, pods: 6, gpusPerPod: 8, topology: {preferred: block, group: all}}
  - {id: anywhere, submit: 1m, submitEvery: 3m, count: 40, duration: 45m, gpus: 3}
  - {id: loose, submit: 4m, submitEvery: 7m, count: 25, duration: 1h, pods: 5, gpusPerPod: 2, topology: {unconstrained: true}}
  - {id: never, submit: 1h, duration: 1h, pods: 9, gpusPerPod: 8, topology: {required: block}}
starvation: {after: 6h}
policies:
- {name: gang-topology, as: best-fit}
- {name: gang-topology, as: kueue-0.13, version: "0.13"}
- {name: gang-topology, as: balanced, balanced: on}
- {name: gang-topology, as: keep-whole, placement: keep-whole}
- gang
