apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
matrix:
  "policy": [kueue]
  "nodes": [3,6,8]
# written by gangplan, sha256:2c3b920d491bb8339fdc64c316f34e9b72c2d95b78c9823e64df840bf6d16a31 (sweep)
