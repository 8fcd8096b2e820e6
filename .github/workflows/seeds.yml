# Runs every seed of the random-fault and random-play tests. The full suite runs a fixed part of them.
name: All seeds

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm run test:full -- .sweep.
        env:
          ALL_SEEDS: '1'
