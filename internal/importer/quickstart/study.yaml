# What if demand changes? Run it with: gangplan sweep -f study.yaml --out results
apiVersion: gangplan/v1
kind: Study
name: demand
scenario: scenario.yaml
# Every combination runs under each policy. An axis is any field of the scenario.
matrix:
  scale.demand: [0.75, 1, 1.25, 1.5]
