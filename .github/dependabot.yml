version: 2
updates:
- package-ecosystem: gomod
  directory: /
  schedule: {interval: monthly}
  # The modules of each group are released together, and need each other's versions.
  groups:
    kubernetes: {patterns: ['k8s.io/*']}
    prometheus: {patterns: ['github.com/prometheus/*']}
    golang: {patterns: ['golang.org/x/*']}
  # Arrow stays at v17. Its successor is another module.
  ignore:
  - dependency-name: github.com/apache/arrow/go/*
- package-ecosystem: github-actions
  directory: / # the workflows and action.yml
  schedule: {interval: monthly}
