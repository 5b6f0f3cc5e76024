# CONTRIBUTING.md lists the variables and secrets.
name: Release

on:
  workflow_dispatch:
    inputs:
      version:
        description: The version, such as 0.2.0
        required: true

permissions:
  contents: read

env:
  PROJECT_HOME: ${{ vars.PROJECT_HOME }}

jobs:
  artifacts:
    name: Test, sign and upload
    runs-on: ubuntu-26.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: .ci/run
      - name: Build and sign
        env:
          VERSION: ${{ inputs.version }}
          MAVEN_NAMESPACE: ${{ vars.MAVEN_NAMESPACE }}
          GPG_PRIVATE_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
        run: |
          gpg --batch --import <<< "$GPG_PRIVATE_KEY"
          GPG_KEY=$(gpg --list-secret-keys --with-colons | awk -F: '$1 == "fpr" { print $10; exit }') \
            .ci/release "$VERSION" "$RUNNER_TEMP/release"
      - uses: actions/upload-artifact@v7
        with:
          name: bundle
          path: ${{ runner.temp }}/release/bundle.zip
      - name: Upload a deployment, which the owner then publishes
        env:
          TOKEN: ${{ secrets.CENTRAL_TOKEN }}
          URL: ${{ secrets.CENTRAL_UPLOAD_URL }}
        run: >-
          curl --fail-with-body --header "Authorization: Bearer $TOKEN"
          --form "bundle=@$RUNNER_TEMP/release/bundle.zip" "$URL?publishingType=USER_MANAGED"

  site:
    name: Deploy the site
    needs: artifacts
    runs-on: ubuntu-26.04
    timeout-minutes: 15
    permissions:
      contents: read
      pages: write
      id-token: write
    environment: github-pages
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/download-artifact@v8
        with:
          name: bundle
          path: ${{ runner.temp }}
      - run: |
          unzip -q "$RUNNER_TEMP/bundle.zip" -d "$RUNNER_TEMP/release"
          micromamba create --quiet --yes --prefix "$RUNNER_TEMP/mkdocs" --channel conda-forge mkdocs-material=9.7
          RELEASE=$RUNNER_TEMP/release "$RUNNER_TEMP/mkdocs/bin/mkdocs" build --strict
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site
      - uses: actions/deploy-pages@v5
