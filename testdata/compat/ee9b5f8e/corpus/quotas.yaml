apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 8, gpus: 8}}
workload: {trace: ../inputs/quotas.csv}
ties: random
policies: [gang]
