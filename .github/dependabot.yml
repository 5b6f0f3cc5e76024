version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/toolchain]
    schedule:
      interval: monthly
