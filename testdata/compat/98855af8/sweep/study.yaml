apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
matrix:
  "policy": [kueue]
  "nodes": [12,14]
# written by gangplan, sha256:4dd5f06dbc8497afff009ef7da31a37c0b2c8dc1e79bc2d450bff5f762396b45 (sweep)
