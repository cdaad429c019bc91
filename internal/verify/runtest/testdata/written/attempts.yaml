apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 1, gpus: 8}}
workload: {trace: {file: attempts.csv}}
policies: [gang]
