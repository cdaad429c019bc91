apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 4, gpus: 8}}
scale: {cluster: 0.75, quotas: proportional}
queues: [{name: a, quota: {gpu: 16}}, {name: b, quota: {gpu: 16}}]
workload: {jobs: [{id: large, queue: a, gpus: 16, duration: 1h}]}
policies: [gang]
