apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
keep: summary
matrix:
  policy: [gang, volcano]
  cluster.synthetic.hosts: [2, 3]
metrics: [wait.p95_seconds]
