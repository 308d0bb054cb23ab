# Runs one test command. The other test workflows call it.
name: Run

on:
  workflow_call:
    inputs:
      command:
        type: string
        required: true
      node:
        type: string
        default: "26"
      timeout-minutes:
        type: number
        default: 40

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.timeout-minutes }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ inputs.node }}
          check-latest: true
          cache: npm
      # Chromium itself comes from the lock file.
      - name: Install Redis, OpenSSL, and Chromium's libraries and fallback font
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends redis-server openssl libnss3 libnspr4 libexpat1 fonts-dejavu-core
      - run: ${{ inputs.command }}
