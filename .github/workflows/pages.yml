# Publishes dist/ once the tests pass. A fork skips the tests.
# In the repository's settings, set Pages > Source to "GitHub Actions".
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  test:
    if: ${{ !github.event.repository.fork && vars.KUBEGLASS_SKIP_TESTS != 'true' }}
    uses: ./.github/workflows/test.yml

  build:
    needs: test
    # Without a status function, a skipped job also skips every job that follows it.
    if: ${{ !cancelled() && (needs.test.result == 'success' || needs.test.result == 'skipped') }}
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - id: pages
        uses: actions/configure-pages@v6
      # The articles' Korean figures are laid out with this font.
      - run: sudo apt-get update && sudo apt-get install -y fonts-noto-cjk
      - uses: actions/cache@v5
        with:
          path: node_modules/.cache/kubeglass/site
          key: site-${{ hashFiles('src/**', 'scripts/site/**', 'package-lock.json') }}-${{ hashFiles('lessons/**', 'articles/**') }}
          restore-keys: site-${{ hashFiles('src/**', 'scripts/site/**', 'package-lock.json') }}-
      - run: npm run build:site
        env:
          KUBEGLASS_SITE_URL: ${{ vars.KUBEGLASS_SITE_URL || steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    if: ${{ !cancelled() && needs.build.result == 'success' }}
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
