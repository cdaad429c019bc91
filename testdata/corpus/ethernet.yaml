# Covers hashed routes, on which scattered jobs collide although no uplink is oversubscribed.
apiVersion: gangplan/v1
kind: Scenario
name: ethernet
cluster: {synthetic: {racks: 4, hosts: 8, gpus: 8}}
fabric: h100-roce
workload: {synthetic: {mix: llm, jobs: 60, load: 0.9}, start: empty}
waitForPodsReady: {timeout: 5m}
policies: [gang, gang-topology]
infer: false
