apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 12, gpus: 8}}
workload: {trace: jobs.csv}
policies: [gang]
