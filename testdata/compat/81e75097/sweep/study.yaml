apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
matrix:
  "policy": [per-pod,gang,gang-topology]
  "nodes": [12,14]
# written by gangplan, sha256:c55e30ba70510121c307082bfe644898d89784256f46130da0963d1590f3f4c7 (sweep)
