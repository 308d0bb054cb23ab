# Runs the tests of .ci/run in parallel jobs, with every e2e file.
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
  static:
    name: Types and lint
    uses: ./.github/workflows/run.yml
    with:
      command: npm run typecheck && npm run lint

  test:
    name: Node.js ${{ matrix.node }}
    strategy:
      fail-fast: false
      matrix:
        node: ["26", current] # The oldest supported version, and the newest.
    uses: ./.github/workflows/run.yml
    with:
      node: ${{ matrix.node }}
      command: npm test

  slow:
    name: Slow tests ${{ matrix.shard }}
    strategy:
      fail-fast: false
      matrix:
        shard: [1/4, 2/4, 3/4, 4/4]
    uses: ./.github/workflows/run.yml
    with:
      command: npm run test:slow -- --shard ${{ matrix.shard }}
