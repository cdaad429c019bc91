apiVersion: gangplan/v1alpha1
kind: Scenario
name: compat
cluster: {synthetic: {hosts: 2, gpus: 8}}
workload: {trace: ../jobs.csv}
policies: [gang, per-pod]
