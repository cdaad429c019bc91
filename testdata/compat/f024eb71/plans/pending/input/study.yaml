# What if demand changes? Run it with: gangplan sweep -f study.yaml --out results
apiVersion: gangplan/v1alpha1
kind: Study
name: demand
scenario: scenario.yaml
# Every combination runs under each policy. An axis is any field of the scenario.
matrix:
  scale.demand: [0.75, 1, 1.25, 1.5]
# written by gangplan, sha256:ba66edafe1b2c9b7668283d696530a59c591c600f05b61e0647e961318a2d4ef
