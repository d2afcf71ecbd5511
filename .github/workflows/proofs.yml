name: Proofs

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    outputs:
      proofs: ${{ steps.list.outputs.proofs }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - id: list
        shell: bash
        run: |
          proofs=$(.ci/list-proofs | jq --raw-input --null-input --compact-output '[inputs]')
          echo "proofs=$proofs" >>"$GITHUB_OUTPUT"

  proof:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        proof: ${{ fromJSON(needs.list.outputs.proofs) }}
    uses: ./.github/workflows/stage.yml
    with:
      stage: prove:${{ matrix.proof }}

  # The README's first commands, the quick tier and the slow tests of code that differs on macOS, on Apple silicon.
  macos:
    runs-on: macos-15
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Start Kabar and report a payment
        run: |
          awk '/^## / { exit } /^```/ { inside = $0 == "```sh"; next } inside' README.md >"$RUNNER_TEMP/readme.sh"
          sh -ex "$RUNNER_TEMP/readme.sh"
      - name: Check its email
        run: |
          ./kabar check --on local --all-mailed --payments 2 # with the test order of `up`
          curl --fail --silent --show-error 'localhost:8089/__admin/inbox?address=sari@example.com' | grep -o INV/2026/0042
      - run: ./kabar down
      - run: ./mvnw --batch-mode --fail-at-end verify
      - name: Test the script and the search for a stack's processes
        run: |
          ./mvnw --batch-mode verify -pl :developer-cli -am -Dtest=CopiedStackTest -Dit.test=KabarScriptIT \
            -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false
          cd tools/developer-cli/target # Maven would not notice a renamed class
          ls surefire-reports/TEST-*.CopiedStackTest.xml failsafe-reports/TEST-*.KabarScriptIT.xml
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: macos-logs
          path: |
            .kabar/logs
            target/kabar-build.log
            **/target/*-reports
            **/target/server-logs
          include-hidden-files: true
          retention-days: 7
