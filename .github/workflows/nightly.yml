name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

# .ci/nightly runs the same jobs on one machine.
env:
  SEEDS: 5000
  CHAOS_MINUTES: 30
  FUZZ_SECONDS: 1200

jobs:
  simulator:
    name: ${{ matrix.test || 'Random runs, searches and mutations' }}
    runs-on: ubuntu-26.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        test: ['', GroupsSimulatorTests, ModelTests, PairEnumerationTests]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - name: Run seeds that no earlier night has run, or every pair of events
        env:
          TEST: ${{ matrix.test }}
        run: >-
          mvn -B -ntp -pl verification/simulator -am -Psimulate verify
          -Dseeds=$SEEDS -DfirstSeed=$((GITHUB_RUN_NUMBER * SEEDS + 1)) ${TEST:+"-Dtest=$TEST"}

  stacks:
    name: ${{ matrix.name }}
    runs-on: ubuntu-26.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: Web stacks and logins, options: -Pstacks }
          - { name: Fuzzing, options: -pl vr-runtime -am -Pfuzz -DskipTests -Dfuzz.seconds=$FUZZ_SECONDS }
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: mvn -B -ntp ${{ matrix.options }} verify
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-stacks-${{ strategy.job-index }}
          path: |
            verification/stacks/run/target/instances/*/*.log
            vr-runtime/target/crash-*

  compile:
    name: Compile ${{ matrix.name }}
    runs-on: ubuntu-26.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: the benchmark, options: -Pbenchmark package }
          - { name: the comparison with the Config Server, options: -Pconfig-server -pl sample-config-service/src/comparison -am package -DskipTests }
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: mvn -B -ntp ${{ matrix.options }}

  processes:
    name: Processes (${{ matrix.name }})
    runs-on: ubuntu-26.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: upgrade, tests: 'UpgradeVerification,WatchVerification' }
          - { name: locks, tests: 'LockVerification,ScheduleVerification' }
          - { name: state, tests: 'QuotaVerification,TransferVerification,IdempotencyVerification,DeploymentVerification' }
          - { name: members, tests: 'BackupVerification,WitnessVerification,AutopilotVerification' }
          - { name: passing-faults, tests: 'BlockedLogVerification,BrokenLinkVerification,ClockStepVerification' }
          - { name: stalls, tests: 'StalledHandlerVerification,CircuitBreakerVerification' }
          - { name: sessions, tests: SessionCapacityVerification }
          - { name: models, tests: 'ChangedModelVerification,PlainPathVerification' }
          - { name: capacity, tests: CapacityVerification }
          - { name: heaps, tests: 'BulkVerification,ContainerVerification' }
          - { name: alerts, tests: AlertVerification, packages: prometheus }
          - { name: overload, tests: OverloadVerification }
          - { name: outbox, tests: 'KeyedDeliveryVerification,OutboxUpgradeVerification,PostgresFeedVerification', packages: postgresql }
          - { name: virtual-threads, tests: 'CrowdVerification,OverloadVerification,LockVerification,ScheduleVerification', virtual: true }
          - { name: groups, tests: 'Group*Verification,MapMigrationVerification' }
          - { name: disks, tests: 'DiskFaultVerification,ForcedRecoveryVerification' }
          - { name: brokers, tests: 'BrokersVerification,RabbitListenerVerification,*StreamVerification', packages: rabbitmq-server }
          - { name: discovery, tests: 'DiscoveryVerification,SharedFateVerification', root: true, packages: dnsmasq-base iptables }
          - { name: volumes, tests: VolumesVerification, root: true, packages: dnsmasq-base iptables }
          - { name: exhaustion, tests: 'ExhaustionVerification,TrainingRunVerification', root: true }
          - { name: unattended, tests: UnattendedVerification, root: true, packages: dnsmasq-base iptables }
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: ./.github/actions/toolchain
      - if: matrix.packages
        run: sudo apt-get update && sudo apt-get install -y ${{ matrix.packages }}
      - run: ${{ matrix.root && 'sudo -E env "PATH=$PATH"' || '' }} mvn -B -ntp -Pprocesses verify -Dtest='${{ matrix.tests }}'
        env:
          SPRING_THREADS_VIRTUAL_ENABLED: ${{ matrix.virtual && 'true' || 'false' }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.name }}
          path: |
            **/target/surefire-reports
            **/target/**/*.log

  chaos:
    name: Random faults (${{ matrix.storage }})
    runs-on: ubuntu-26.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        storage: [memory, durable]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: verification/chaos $CHAOS_MINUTES ${{ matrix.storage }}
      - name: Check that a build that loses writes is caught
        run: |
          if verification/chaos --broken 1 ${{ matrix.storage }}; then exit 1; fi
          grep -q '^Lost:' target/broken/verification/system/target/chaos/*/violations.txt
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: chaos-${{ matrix.storage }}
          path: verification/system/target/chaos/*/*.*

  kubernetes:
    name: Kubernetes (${{ matrix.scenarios }})
    runs-on: ubuntu-26.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        scenarios: [deployment, not deployment]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: sudo -E env "PATH=$PATH" k8s/e2e/run -k '${{ matrix.scenarios }}'

  coverage:
    name: Coverage
    runs-on: ubuntu-26.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: mvn -B -ntp -Pcoverage -DexcludedGroups=mutation verify
      - uses: actions/upload-artifact@v7
        with:
          name: coverage
          path: verification/coverage/target/site/jacoco-aggregate
          if-no-files-found: error
