# Runs every test at full size, and the core flow in other browsers.
name: Full-size tests

on:
  schedule:
    - cron: "17 3 * * 1" # Mondays
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full-size:
    name: Full size ${{ matrix.shard }}
    strategy:
      fail-fast: false
      matrix:
        shard: [1/6, 2/6, 3/6, 4/6, 5/6, 6/6]
    uses: ./.github/workflows/run.yml
    with:
      command: npm run prove -- --shard ${{ matrix.shard }}
      timeout-minutes: 300

  browsers:
    name: Chromium, Firefox, and WebKitGTK
    runs-on: ubuntu-24.04
    container: node:26-trixie # Ubuntu has no firefox-esr package, and Debian 12's WebKitGTK is too old.
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install the browsers and a virtual display
        run: |
          apt-get update
          apt-get install -y firefox-esr webkit2gtk-driver xvfb xdotool scrot libnss3 fonts-dejavu-core
      - run: npm run test:browsers
        env:
          HOME: /root # Firefox doesn't start as root in another user's home folder.
