apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 4, gpus: 8}}
workload: {trace: ../inputs/teams.csv}
ties: random
policies: [{name: backfill, fairShareWeight: 100000}]
