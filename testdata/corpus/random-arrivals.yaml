# Covers listed jobs that arrive at random, beside a mix whose demand is stated in GPUs.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 4, gpus: 8}}
workload:
  jobs:
    - {id: tune, gpus: 8, duration: 4h, count: 12, submitEvery: 3h, arrivals: random}
  synthetic: {mix: llm, jobs: 30, demandGPUs: 12, largestJobGPUs: 32, checkpointCost: 0s}
policies: [gang]
