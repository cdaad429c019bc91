# What if demand changes? Run it with: gangplan sweep -f study.yaml --out results
apiVersion: gangplan/v1alpha1
kind: Study
name: demand
scenario: scenario.yaml
# Every combination runs under each policy. An axis is any field of the scenario.
matrix:
  scale.demand: [0.75, 1, 1.25, 1.5]
  seed: 1..3
# written by gangplan, sha256:6b98e41a0e71f9e42aa10f3e495c08b155e9bbe8b77db89d415f56a94418106c
