# What if demand changes? Run it with: gangplan sweep -f study.yaml --out results
apiVersion: gangplan/v1alpha1
kind: Study
name: demand
scenario: scenario.yaml
# Every combination runs under each policy. An axis is any field of the scenario.
matrix:
  scale.load: [0.75, 1, 1.25, 1.5]
# written by gangplan, sha256:90c469f41432cfd3dbc25118044579a74f7a917e07df0ff633cd374bd4aa033b
