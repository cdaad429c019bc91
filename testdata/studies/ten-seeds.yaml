# Two policies on the same ten draws of a small cluster's demand.
apiVersion: gangplan/v1
kind: Study
name: ten seeds
scenario: ../scenarios/office.yaml
matrix:
  policy: [gang, gang-topology]
  seed: 1..10
metrics: [wait.mean_seconds, wait.p95_seconds, gpu_hours.held]
