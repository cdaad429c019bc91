# The checks that need only Go. .ci/run adds those against real schedulers.
name: test
on:
  push: {branches: [main]}
  pull_request:
  # A vulnerability can be published when no commit is.
  schedule: [{cron: '17 5 * * 1'}]
permissions: {contents: read}
jobs:
  test:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
    - uses: actions/checkout@v7
    - uses: actions/setup-go@v7
      with: {go-version: 1.26.x}
    - run: make test
    - run: make gofmt lint apidiff
  vulnerabilities:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
    - uses: actions/checkout@v7
    # govulncheck also judges the standard library, so it needs the latest patch of Go.
    - uses: actions/setup-go@v7
      with: {go-version: 1.26.x, check-latest: true}
    - run: make vulncheck
