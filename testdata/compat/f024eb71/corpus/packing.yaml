apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 8, gpus: 8}}
queues: [{name: audio, quota: {gpu: 16}}, {name: nlp, quota: {gpu: 24}}, {name: vision, quota: {gpu: 24}}]
workload: {trace: ../inputs/quotas.csv}
ties: random
packing: true
policies: [per-pod, {name: gang, profile: spread}]
