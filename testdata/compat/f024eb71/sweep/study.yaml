apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
matrix:
  "policy": [kueue]
  "nodes": [8,10]
# written by gangplan, sha256:2a390e4d67656bf0aa3020e64bf03a6e8dc78d93585cf19e9e6b4823d7e41c8d (sweep)
