# Two racks of eight hosts with 8 GPUs each. One host of rack-0 is taken, so only rack-1 has room
# for the eight pods of "close", which requires one rack by pod affinity. The first pod goes to
# any of the 15 free hosts, and the others have to follow it.
apiVersion: gangplan/v1
kind: Scenario
name: wrong rack
cluster: {synthetic: {racks: 2, hosts: 8, gpus: 8}}
workload:
  jobs:
  - {id: taken, duration: 1d, gpusPerPod: 8, node: host-00}
  - {id: close, submit: 1m, duration: 1h, pods: 8, gpusPerPod: 8, podAffinity: [{level: rack}]}
policies: [{name: per-pod, ties: random}]
until: 20h
