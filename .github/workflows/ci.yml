name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: Node.js ${{ matrix.node }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - node: 20 # The oldest supported version.
            command: .ci/run
          - node: lts/*
            command: npm test
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          check-latest: true
          cache: npm
      # .ci/run installs system packages only as root. Chromium itself comes from the lock file.
      - name: Install Redis, OpenSSL, and Chromium's libraries and fallback font
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends redis-server openssl libnss3 libnspr4 libexpat1 fonts-dejavu-core
      - run: ${{ matrix.command }}
