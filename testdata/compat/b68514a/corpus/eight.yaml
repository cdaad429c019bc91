apiVersion: gangplan/v1alpha1
kind: Scenario
name: compat
cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
fabric: h100-ndr
workload: {trace: ../jobs.csv, models: llm}
prices: {currency: USD, gpuHour: {default: 3}}
policies:
- per-pod
- gang
- gang-topology
- {name: volcano, actions: "enqueue, allocate, preempt, backfill", as: volcano}
- yunikorn
- backfill
- coscheduling
- native-gang
