version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
  - package-ecosystem: npm
    directory: /tests/node-tools
    schedule:
      interval: monthly
  - package-ecosystem: docker-compose
    directory: /
    schedule:
      interval: weekly
    ignore:
      - dependency-name: kabar/*
      - dependency-name: postgres # a new major version cannot open the existing volumes
        update-types: ['version-update:semver-major']
  - package-ecosystem: docker
    directories: [/, /k8s/overlays/kind]
    schedule:
      interval: weekly
    ignore:
      - dependency-name: kabar/*
      - dependency-name: postgres # a new major version cannot open the existing volumes
        update-types: ['version-update:semver-major']
      - dependency-name: eclipse-temurin # its major version is java.version in pom.xml
        update-types: ['version-update:semver-major']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
