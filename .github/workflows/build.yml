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
    name: JDK ${{ matrix.java }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last version is the default
          java-version: |
            ${{ matrix.java == 17 && 25 || 17 }}
            ${{ matrix.java }}
          cache: maven
      - name: Name both JDKs, for the stored forms and the start from an AOT cache
        run: printf 'JAVA_HOME_17=%s\nJAVA_HOME_25=%s\n' "$JAVA_HOME_17_X64" "$JAVA_HOME_25_X64" >> "$GITHUB_ENV"
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run -DexcludedGroups=mutation,search
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-jdk-${{ matrix.java }}
          path: '**/target/surefire-reports'

  mutations:
    name: Searches and mutations, JDK ${{ matrix.java }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: mvn -B -ntp verify -Dthorough -Dgroups=mutation,search

  boot-versions:
    name: Each supported Spring Boot
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: mvn -B -ntp -pl verification/boot-versions -am -DskipTests -Pboot-versions verify
