apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
matrix:
  policy: [gang]
  waitForPodsReady.timeout: [1m, 5m]
metrics: [wait.p95_seconds]
