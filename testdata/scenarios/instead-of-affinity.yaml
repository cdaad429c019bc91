# The jobs of why-not-affinity.yaml, asking Kueue for a topology instead of kube-scheduler for
# affinity: "close" for one rack if possible, "even" for any hosts.
apiVersion: gangplan/v1
kind: Scenario
name: instead of affinity
cluster: {synthetic: {racks: 2, hosts: 8, gpus: 8}}
workload:
  jobs:
  - {id: taken-0, duration: 1d, gpusPerPod: 8, node: host-00}
  - {id: taken-1, duration: 1d, gpusPerPod: 8, node: host-08}
  - {id: close, submit: 1m, duration: 1h, pods: 8, gpusPerPod: 8, topology: {preferred: rack}}
  - id: even
    submit: 2m
    duration: 1h
    pods: 8
    gpusPerPod: 8
    topology: {unconstrained: true}
policies:
- gang-topology
until: 20h
