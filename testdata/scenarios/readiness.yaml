# Gangs with slow-starting pods that cannot always bind together. A gang that is not ready in time
# is requeued.
apiVersion: gangplan/v1
kind: Scenario
name: readiness
cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
workload: {synthetic: {mix: llm, jobs: 60, load: 1}, start: empty}
waitForPodsReady: {timeout: 5m}
timing: kubernetes
policies: [gang]
until: 1d
infer: false
