apiVersion: gangplan/v1alpha1
kind: Study
scenario: scenario.yaml
matrix:
  "policy": [kueue]
  "cluster.synthetic.racks": [2,3]
# written by gangplan, sha256:a5671d59736ded1d6670150cf21c092831bcea99c284631c0beb42c0e6164017 (sweep)
