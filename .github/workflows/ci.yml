name: CI

on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    # The scripts install Debian's packages, and some tests create namespaces and mounts.
    container:
      image: buildpack-deps:bookworm
      options: --privileged
    env:
      LONG: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # .ci/long builds the previous release
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - if: env.LONG != 'true'
        run: .ci/run
      - if: env.LONG == 'true'
        shell: bash
        run: |
          git config --global --add safe.directory "$PWD"
          for version in 3.7.1 3.6.14 3.5.33; do
            name=etcd-v$version-linux-amd64 minor=${version%.*}
            curl -fsSL "https://github.com/etcd-io/etcd/releases/download/v$version/$name.tar.gz" \
              | tar -xz -C /opt
            export "KVD_ETCD_${minor/./_}=/opt/$name/etcd"
          done
          .ci/long
