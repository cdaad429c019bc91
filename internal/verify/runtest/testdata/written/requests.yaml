apiVersion: gangplan/v1
kind: Scenario
cluster: {nodes: [{name: n, count: 2, gpus: 8, cpu: 64, memory: 512Gi}]}
workload: {trace: {file: jobs.csv}}
policies: [gang]
