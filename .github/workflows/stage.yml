name: Stage

on:
  workflow_call:
    inputs:
      stage:
        description: A stage of .ci/run
        required: true
        type: string

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The tests' external programs are packages of Debian 12. Stages that need Docker run on the runner itself.
    container:
      image: ${{ !contains(fromJSON('["containers", "release", "prove:containers", "prove:kind", "prove:training", "prove:one-server"]'), inputs.stage) && 'buildpack-deps:bookworm' || '' }}
      # As root, the embedded PostgreSQL needs a user namespace. The init process reaps the processes that tests kill.
      options: --privileged --init --shm-size 2g
    env:
      STAGE: ${{ inputs.stage }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the rolling upgrade builds the last release
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Run ${{ inputs.stage }}
        shell: bash
        run: |
          echo "ARTIFACT=${STAGE/:/-}" >>"$GITHUB_ENV"
          export MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository # where setup-java caches it
          root=()
          [ "$(id -u)" = 0 ] || root=(sudo --preserve-env --set-home env "PATH=$PATH")
          "${root[@]}" git config --system --add safe.directory '*'
          "${root[@]}" .ci/run "$STAGE"
      - if: inputs.stage == 'release' && github.ref_type == 'tag' # for release.yml
        uses: actions/upload-artifact@v7
        with:
          name: release
          path: release/target/kabar*
          if-no-files-found: error
          compression-level: 0
          overwrite: true # when the job is repeated
          retention-days: 7
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ env.ARTIFACT }}
          path: |
            */target/*-reports
            integrations/*/target/*-reports
            libraries/*/target/*-reports
            tests/*/target/*-reports
            tools/*/target/*-reports
            */target/server-logs
            libraries/*/target/server-logs
            tests/*/target/server-logs
            tests/system-tests/target/*/logs
            target/prove
          retention-days: 7
