apiVersion: gangplan/v1
kind: Scenario
cluster: {from: {file: nodes.csv}}
workload: {jobs: [{id: wide, gpus: 16, duration: 1h, topology: {required: rack}}]}
policies: [gang-topology]
