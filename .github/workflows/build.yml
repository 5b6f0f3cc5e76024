name: Build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: Tests
    runs-on: ubuntu-26.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: .ci/run -DexcludedGroups=mutation,search
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports
          path: '**/target/surefire-reports'

  mutations:
    name: Searches and mutations
    runs-on: ubuntu-26.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: mvn -B -ntp verify -Dthorough -Dgroups=mutation,search
