name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/release check "$GITHUB_REF_NAME"

  stage:
    needs: check
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, quick, services, system, containers, release]
    uses: ./.github/workflows/stage.yml
    with:
      stage: ${{ matrix.stage }}

  # Only this job may write to the repository. It builds nothing, and publishes the files that the stage "release" has tested.
  publish:
    needs: stage
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release/target
      - run: .ci/release publish "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
