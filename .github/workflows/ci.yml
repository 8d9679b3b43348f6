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
    timeout-minutes: 360
    # The scripts install Debian's packages, and some tests create namespaces and mounts.
    container:
      image: buildpack-deps:bookworm
      options: --privileged
    env:
      LONG: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          fetch-depth: 0 # .ci/long builds the previous release
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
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
            url=https://github.com/etcd-io/etcd/releases/download/v$version
            (cd /opt && curl -fsSLO "$url/$name.tar.gz" \
              && curl -fsSL "$url/SHA256SUMS" | grep " $name.tar.gz$" | sha256sum --check \
              && tar -xzf "$name.tar.gz")
            export "KVD_ETCD_${minor/./_}=/opt/$name/etcd"
          done
          .ci/long

  packages:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container: buildpack-deps:bookworm
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: ./mvnw -B -ntp -DskipTests -Ppackages -Dimage.incomplete=0 package
      - name: The packages have the tag's version and their checksums
        working-directory: jlink/target/packages
        run: |
          ls "kvd-${GITHUB_REF_NAME#v}"-linux-*.tar.gz "kvd-${GITHUB_REF_NAME#v}-maven.zip"
          sha256sum --check SHA256SUMS
      - uses: actions/upload-artifact@330a01c490aca151604b8cf639adc76d48f6c5d4 # v5.0.0
        with:
          name: packages
          path: jlink/target/packages
          if-no-files-found: error
