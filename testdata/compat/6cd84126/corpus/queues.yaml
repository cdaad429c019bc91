apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {racks: 3, hosts: 4, gpus: 8}}
workload: {trace: ../../98855af8/jobs.csv, models: llm, logged: {}}
fabric: h100-ndr
timing: logged
ties: random
manifests: ../inputs/kueue.yaml
