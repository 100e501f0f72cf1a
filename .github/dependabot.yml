# "Dependencies" in CONTRIBUTING.md gives the reason for each ignored update.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      maven:
        update-types: [minor, patch]
    ignore:
      - dependency-name: "ml.dmlc:*"
      - dependency-name: "com.microsoft.onnxruntime:*"
      - dependency-name: "ai.djl.huggingface:*"
      - dependency-name: "com.ibm.icu:*"
        update-types: ["version-update:semver-major"]
      - dependency-name: "org.apache.poi:*"
      - dependency-name: "org.odftoolkit:*"
      - dependency-name: "org.scala-lang:*"
      - dependency-name: "org.apache.spark:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "com.fasterxml.jackson.core:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "org.junit*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: pip
    directories: [/python, /builder/peers, /builder/vectors]
    schedule:
      interval: monthly
    groups:
      python:
        update-types: [minor, patch]
    ignore:
      - dependency-name: beautifulsoup4
        versions: [">=5"]
      - dependency-name: huggingface*hub
        versions: [">=3"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
