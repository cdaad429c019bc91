apiVersion: gangplan/v1alpha1
kind: Study
scenario: offers.yaml
keep: summary
matrix:
  offers[h100].buy: [0, 1]
metrics: [wait.p95_seconds]
