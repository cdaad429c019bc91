apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
matrix:
  "nodes": [12,14]
# written by gangplan, sha256:950748fc69a70ef600214d2ef6c25298f827038cf0be558facb44db7b33f8552 (sweep)
