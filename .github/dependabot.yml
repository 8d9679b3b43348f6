version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
  - package-ecosystem: npm
    directory: /tests/scripts
    schedule:
      interval: weekly
  - package-ecosystem: npm
    directory: /docs-site
    schedule:
      interval: monthly
  - package-ecosystem: pip
    directory: /docs-site
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
