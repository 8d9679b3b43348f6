name: CI

on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

env:
  REGISTRY: ghcr.io

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The scripts install Debian's packages, and some tests create namespaces and mounts.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          fetch-depth: 0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # The cache is in $HOME, but Java takes its home directory from /etc/passwd.
      - run: mkdir -p "$HOME/.m2" && ln -s "$HOME/.m2" /root/.m2
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
          environment-name: site
          create-args: python=3.15 nodejs=26
      - run: docs-site/build
        shell: micromamba-shell {0}
      - run: .ci/release manual target/site target/built
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: built-manual
          path: target/built
          if-no-files-found: error
          compression-level: 0
          overwrite: true
          retention-days: 7

  # A release has no package for macOS, and does not wait for this job.
  macos:
    runs-on: macos-15
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: MAVEN_ARGS='-B -ntp' ./mvnw
      - run: ./mvnw -B -ntp -fae verify

  # This job and all that need it run only for a tag, every week, and on request.
  plan:
    if: >-
      startsWith(github.ref, 'refs/tags/v')
      || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      parts: ${{ steps.release.outputs.parts || steps.weekly.outputs.parts }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          fetch-depth: 0 # the check reads the earlier tags
      - id: release
        if: github.event_name == 'push'
        run: |
          .ci/release check "$GITHUB_REF_NAME"
          echo 'parts=["promises","upgrade"]' >>"$GITHUB_OUTPUT"
      - id: weekly
        if: github.event_name != 'push'
        run: |
          parts=$(.ci/long --list | jq --raw-input --null-input --compact-output '[inputs | split(" ")[0]]')
          echo "parts=$parts" >>"$GITHUB_OUTPUT"

  long:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init --volume /tmp # lets Buildah use overlay mounts
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          fetch-depth: 0 # .ci/long builds the previous release
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # The cache is in $HOME, but Java takes its home directory from /etc/passwd.
      - run: mkdir -p "$HOME/.m2" && ln -s "$HOME/.m2" /root/.m2
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - env:
          PART: ${{ matrix.part }}
        run: |
          git config --global --add safe.directory "$PWD"
          for version in 3.7.5 3.6.18 3.5.37; do
            name=etcd-v$version-linux-amd64 minor=${version%.*}
            url=https://github.com/etcd-io/etcd/releases/download/v$version
            (cd /opt && curl -fsSLO "$url/$name.tar.gz" \
              && curl -fsSL "$url/SHA256SUMS" | grep " $name.tar.gz$" | sha256sum --check \
              && tar -xzf "$name.tar.gz")
            export "KVD_ETCD_${minor/./_}=/opt/$name/etcd"
          done
          .ci/long "$PART"

  # The build runs the server to train it, so each processor needs a machine of its own.
  # What is published takes nothing from a cache that other jobs have written.
  packages:
    needs: plan
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          check-latest: true # the packages contain this Java, so it needs the newest security updates
      - run: sudo apt-get update && sudo apt-get install --yes buildah
      - run: ./mvnw -B -ntp -DskipTests -Ppackages -Dimage.incomplete=0 package
      - run: .ci/release build jlink/target/packages target/built
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: built-${{ matrix.runner }}
          path: target/built
          if-no-files-found: error
          compression-level: 0
          overwrite: true
          retention-days: 7

  # Looks up the libraries in the bill of materials.
  advisories:
    if: github.event_name != 'push'
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: built-ubuntu-24.04
          path: target/built
      - run: cp target/built/amd64/*.cdx.json target/kvd.cdx.json
      - uses: anchore/scan-action@e1165082ffb1fe366ebaf02d8526e7c4989ea9d2 # v7.4.0
        with:
          sbom: target/kvd.cdx.json
          severity-cutoff: medium
          output-format: table

  publish:
    if: github.event_name == 'push' && startsWith(github.ref, 'refs/tags/v')
    needs: [test, site, long, packages]
    concurrency: publish-${{ github.ref }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      attestations: write
      contents: write
      id-token: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          pattern: built-*
          merge-multiple: true
          path: target/built
      - run: .ci/release collect target/built target/files
      - name: Log in to the registry
        run: |
          buildah login --username "$GITHUB_ACTOR" --password-stdin "$REGISTRY" <<<"$GH_TOKEN"
          helm registry login --username "$GITHUB_ACTOR" --password-stdin "$REGISTRY" <<<"$GH_TOKEN"
      - run: .ci/release push target/built target/files
      - run: cat target/files/SHA256SUMS target/files/IMAGE-DIGESTS >target/subjects
      # Most of GitHub's plans have no attestations for private repositories.
      - if: ${{ !github.event.repository.private }}
        uses: actions/attest-build-provenance@96278af6caaf10aea03fd8d33a09a777ca52d62f # v3.2.0
        with:
          subject-checksums: target/subjects
      - run: .ci/release announce target/files

  # Publishes the manual of a release on GitHub Pages, if the owner has set the variable.
  pages:
    if: vars.PUBLISH_SITE == 'true'
    needs: publish
    concurrency: pages
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: built-manual
      - run: mkdir site && tar -C site --strip-components=1 -xzf kvd-*-manual.tar.gz
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: site
      - id: deploy
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
