apiVersion: gangplan/v1
kind: Scenario
name: base
cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
queues: [{name: prod, quota: {gpu: 16}}]
workload: {jobs: [{id: a, duration: 1m, gpus: 8, queue: prod}]}
policies: [gang, {name: gang, as: random, ties: random}]
