# Makes a release from a tag such as v0.4.0. See "Releasing" in CONTRIBUTING.md.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  # This runs first, so that a wrong tag or a missing changelog entry fails before the full suite.
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Check the tag, and take the release notes from the changelog
        run: |
          mkdir "$RUNNER_TEMP/release"
          bash .github/release-notes.sh "$GITHUB_REF_NAME" > "$RUNNER_TEMP/release/notes.md"
      - name: Point the package at this repository
        run: |
          url="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          npm pkg set repository.type=git "repository.url=git+$url.git" "homepage=$url#readme" "bugs.url=$url/issues"
      - run: npm ci --ignore-scripts
      - run: |
          npm pack --pack-destination "$RUNNER_TEMP/release"
          cp dist/kubeglass.html "$RUNNER_TEMP/release"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: ${{ runner.temp }}/release

  test:
    needs: build
    uses: ./.github/workflows/test.yml
    with:
      full: true

  github:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" kubeglass-*.tgz kubeglass.html --notes-file notes.md --verify-tag
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  npm:
    needs: github
    if: ${{ vars.KUBEGLASS_PUBLISH_TO_NPM == 'true' }}
    runs-on: ubuntu-latest
    permissions:
      id-token: write
    steps:
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/download-artifact@v7
        with:
          name: release
      - name: Publish, with the token if there is one
        run: |
          registry=$(npm config get registry)
          [ -z "$NPM_TOKEN" ] || npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"
          npm publish ./kubeglass-*.tgz "--provenance=$IS_PUBLIC" --access public
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
          # npm rejects provenance from a private repository.
          IS_PUBLIC: ${{ !github.event.repository.private }}
