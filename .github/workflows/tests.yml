# Runs the README's test command. The tests need a Linux shell and its programs, so Windows and macOS are left out.
name: tests
on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: tests-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, ubuntu-24.04-arm]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - uses: ./.github/actions/maven
      - run: sudo apt-get update && sudo apt-get install -y libgtk-3-0t64
      - run: mvn -q verify
      - uses: actions/upload-artifact@v7
        if: failure()
        with: {name: "reports-${{ matrix.system }}", path: target/surefire-reports}
