apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
matrix:
  "policy": [per-pod,gang-topology]
  "nodes": [8,10]
# written by gangplan, sha256:70f9c079f0fa704723fd7855e6c5eeffaeb3aa04e0a7ae4d673f917bc9fdf1bc (sweep)
