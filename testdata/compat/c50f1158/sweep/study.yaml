apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
matrix:
  "policy": [kueue]
  "nodes": [18,22]
# written by gangplan, sha256:05a525ac88861a6e110b73161e36a31398fdd439632eca478a50910e99382452 (sweep)
