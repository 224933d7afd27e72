# Runs .ci/run for each change, and also each part of .ci/release for tags, weekly and on request.
name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ["*"]
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  plan:
    runs-on: ubuntu-24.04
    outputs:
      commands: ${{ steps.list.outputs.commands }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        shell: bash
        env:
          RELEASE: ${{ github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
        run: |
          commands=$(.ci/release --list | jq -Rnc '["run", (select(env.RELEASE == "true") | "release " + inputs)]')
          echo "commands=$commands" >>"$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.command }}
    needs: plan
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(needs.plan.outputs.commands) }}
    steps:
      - uses: actions/checkout@v5
        with:
          # The last release is built from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache: false
      - uses: mamba-org/setup-micromamba@v2
      # Tests mount disk images and create network namespaces, so they run as root.
      - run: |
          sudo modprobe br_netfilter
          sudo chown -R root .
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: ${{ matrix.command }}
          path: |
            target/test-results
            target/release/logs
