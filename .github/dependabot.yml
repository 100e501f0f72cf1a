version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /.ci/japicmp]
    schedule:
      interval: monthly
    groups:
      maven:
        update-types: [minor, patch]
    ignore:
      # See "Dependencies" in CONTRIBUTING.md.
      - dependency-name: "ml.dmlc:*"
      # The project uses JUnit 5.
      - dependency-name: "org.junit*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: pip
    directories: [/python, /bench/peers, /tools/vectors]
    schedule:
      interval: monthly
    groups:
      python:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
