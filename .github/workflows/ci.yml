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
  stage:
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, quick, services, system, containers, release]
    uses: ./.github/workflows/stage.yml
    with:
      stage: ${{ matrix.stage }}

  # The official images on a real cluster. The runner has Docker, kind and kubectl.
  kind:
    runs-on: ubuntu-24.04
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
      - name: Create the cluster and deploy
        run: k8s/kind/up.sh
      - name: Apply the manifests again
        run: kubectl --context kind-kabar apply -k k8s/
      - name: Report a payment and check its email
        run: |
          curl --fail-with-body --silent --show-error --retry 5 --retry-all-errors localhost:8080/payments \
            --json '{"orderNumber": "CI/1", "customerEmail": "ci@example.com", "totalAmount": 1500, "currency": "EUR"}'
          ./kabar check --on kind --payments 1
      - name: Kill the email provider while orders are paid
        run: chaos/kill-email-stub --on kind
      - if: failure()
        run: kind export logs --name kabar kind-logs
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: kind-logs
          path: kind-logs
          retention-days: 7
