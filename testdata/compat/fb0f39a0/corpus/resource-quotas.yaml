apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 8, gpus: 8}}
queues: [{name: audio, quota: {gpu: 16}}, {name: nlp, quota: {gpu: 24}}, {name: vision, quota: {gpu: 24}}]
workload: {trace: ../inputs/quotas.csv}
ties: random
resourceQuotas: true
notice: {after: 1h, action: suspend}
policies: [per-pod, gang]
