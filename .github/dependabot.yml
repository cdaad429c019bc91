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
  # CONTRIBUTING.md says why these are held back.
  ignore:
  - {dependency-name: 'github.com/apache/arrow/go/*'}
  - {dependency-name: github.com/spf13/pflag, versions: ['>=1.1']}
  - {dependency-name: 'k8s.io/*', versions: ['>=0.38']}
- package-ecosystem: github-actions
  directory: / # the workflows and action.yml
  schedule: {interval: monthly}
