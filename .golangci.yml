# For developers who have golangci-lint (v2); `make lint` uses it when it is installed. The
# list is opt-in and alphabetical. The import rules between packages, the ban on map ranges and
# the like are Go tests in internal/dev/archtest, so that they run without this program.
version: "2"

run:
  timeout: 10m

linters:
  default: none
  enable:
    - errcheck
    - forbidigo
    - govet
    - ineffassign
    - misspell
    - modernize
    - nolintlint
    - revive
    - staticcheck
    - unconvert
    - unused
    - usetesting
  settings:
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^sort\.Slice$
          msg: unstable; use slices.SortStableFunc with an index as the last key
        - pattern: ^fmt\.Print(f|ln)?$
          msg: results go to the writer that the command hands down
        - pattern: ^os\.Exit$
          msg: return an error; only main exits
        - pattern: ^log\.Fatal(f|ln)?$
          msg: return an error; only main exits
    govet:
      enable:
        - nilness
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: blank-imports
        - name: dot-imports
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: errorf
        - name: exported
        - name: indent-error-flow
        - name: package-comments
        - name: receiver-naming
        - name: redefines-builtin-id
        - name: superfluous-else
        - name: time-naming
        - name: unreachable-code
        - name: var-declaration
    usetesting:
      context-background: true
      os-setenv: true
      os-temp-dir: true
  exclusions:
    generated: strict
    rules:
      - path: _test\.go
        linters: [errcheck]
      - path: ^(cmd/gangplan|internal/dev/longer)/main\.go$
        linters: [forbidigo]

formatters:
  enable:
    - gofmt

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
