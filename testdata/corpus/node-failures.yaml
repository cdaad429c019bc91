# Covers node failures: the gang stops and loses its work since the last checkpoint. Depending on
# the policy, pods are replaced on any node or within the topology assignment, or the gang is
# evicted. Later a whole rack fails.
apiVersion: gangplan/v1
kind: Scenario
name: node-failures
cluster: {synthetic: {racks: 4, hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: train, submitEvery: 20m, count: 6, duration: 8h, pods: 3, gpusPerPod: 8, checkpoint: {interval: 1h, cost: 2m}, topology: {required: rack}}
  - {id: wide, submit: 1h, duration: 6h, pods: 8, gpusPerPod: 8, checkpoint: {interval: 30m, cost: 1m}}
  - {id: small, submit: 10m, submitEvery: 15m, count: 20, duration: 1h, gpus: 2}
waitForPodsReady: {timeout: 10m, recoveryTimeout: 5m}
timing: {termination: 30s, nodeDetect: 40s}
events:
- {at: 2h, node: host-01, do: down}
- {at: 2h30m, node: host-01, do: up}
- {at: 4h, node: host-10, do: down}
- {at: 5h, node: host-12, do: down}
- {at: 5h, node: host-13, do: down}
- {at: 5h, node: host-14, do: down}
- {at: 5h, node: host-15, do: down}
- {at: 9h, node: host-12, do: up}
- {at: 9h, node: host-13, do: up}
- {at: 9h, node: host-14, do: up}
- {at: 9h, node: host-15, do: up}
- {at: 10h, node: host-10, do: up}
policies:
- per-pod
- gang
- {name: gang-topology, as: retry, replacement: retry}
- {name: gang-topology, as: fail-fast, replacement: fail-fast}
- {name: gang-topology, as: evict, replacement: evict}
