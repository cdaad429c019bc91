apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
keep: summary
matrix:
  policy: [gang]
  spares: [0, 1]
metrics: [wait.p95_seconds]
