apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {racks: 1, hosts: 12, gpus: 8}}
workload: {trace: {file: requeues.csv, sortRows: true}, models: llm, logged: {}}
timing: instant
policies: [gang]
waitForPodsReady: {}
fabric: h100-ndr
