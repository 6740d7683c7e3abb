# This workflow has been checked with actionlint, but has not yet run on GitHub.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      # The programs run wherever glibc is at least as new as here.
      image: swift:6.3.1-bookworm
      # buildah creates mounts.
      options: --privileged --init
    steps:
      - name: Prepare the container
        run: |
          apt-get update -q && apt-get install -q -y --no-install-recommends make
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Build the package, the archive and the image
        run: make image
      - name: Publish them with their checksums
        run: make publish
        env:
          GH_TOKEN: ${{ github.token }}
