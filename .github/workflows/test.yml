name: Test

on:
  pull_request:
  # The Pages workflow calls this one for every push to main.
  workflow_call:
    inputs:
      full:
        description: Run the full suite instead of the gate, .ci/run
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # As root on Debian, the tests install their browsers and the fonts that the screenshots were made with.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g
    timeout-minutes: ${{ inputs.full && 240 || 45 }}
    steps:
      - uses: actions/checkout@v6
      - name: Let the tests read the repository
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: azure/setup-kubectl@v5
        with:
          version: v1.32.3
      # Rendered charts are compared with Helm 4. The version that is installed last is the server's client.
      - uses: azure/setup-helm@v5
        with:
          version: v4.2.0
      - uses: azure/setup-helm@v5
        with:
          version: v3.17.3
      # `npm test` alone is only the quick part of the gate.
      - if: ${{ !inputs.full }}
        run: .ci/run
      - if: ${{ inputs.full }}
        run: npm run test:full
      - name: Keep the screenshots that differ
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: tests/browser/artifacts
          if-no-files-found: ignore
