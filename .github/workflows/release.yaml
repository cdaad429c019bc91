# Builds the archives of a tag into a draft, which a maintainer then publishes.
name: release
on:
  push: {tags: ['v[0-9]*']}
permissions: {contents: write}
jobs:
  archives:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    env:
      VERSION: ${{ github.ref_name }}
    steps:
    - uses: actions/checkout@v7
      with: {persist-credentials: false}
    - uses: actions/setup-go@v7
      # go.mod would select the first patch of its Go, without the later fixes.
      with: {go-version: 1.27.x, check-latest: true, cache: false}
    - run: make dist
    - run: gh release create "$VERSION" "dist/$VERSION"/* --draft --verify-tag --notes 'CHANGELOG.md says what has changed.'
      env:
        GH_TOKEN: ${{ github.token }}
