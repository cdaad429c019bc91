# Covers the effect of placement and contention on all-reduce and run times, with oversubscribed
# uplinks. Three seeds give three workloads.
apiVersion: gangplan/v1
kind: Scenario
name: contention
cluster: {synthetic: {racks: 4, hosts: 8, gpus: 8}}
fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 8}}}
workload: {synthetic: {mix: llm, jobs: 120, load: 0.9}, start: empty}
waitForPodsReady: {timeout: 5m}
notice: {after: 1h, action: restart}
policies: [per-pod, gang, gang-topology]
infer: false
