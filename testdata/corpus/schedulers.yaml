# Covers the schedulers other than Kueue on one overloaded mix, with the control plane's latencies.
apiVersion: gangplan/v1
kind: Scenario
name: schedulers
cluster: {synthetic: {racks: 2, hosts: 8, gpus: 8}}
workload: {synthetic: {mix: llm, jobs: 80, load: 2}, start: empty}
timing: kubernetes
policies:
- volcano
- yunikorn
- backfill
- {name: backfill, as: conservative, reservations: conservative, estimates: actual, topology: "on"}
- coscheduling
- native-gang
- {name: native-gang, as: native-1-35, kubernetes: "1.35"}
infer: false
