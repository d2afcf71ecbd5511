name: Problem
description: Kabar does not behave as its manual says.
body:
  - type: markdown
    attributes:
      value: Issues are public, so remove passwords, keys and customers' data. Report a vulnerability privately, as SECURITY.md describes.
  - type: textarea
    id: problem
    attributes:
      label: What happened?
      description: Include the steps that led to it, and what you expected.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `kabar --version`, and the version of your package or plugin.
    validations:
      required: true
  - type: dropdown
    id: deployment
    attributes:
      label: How do you run Kabar?
      options: [kabar up, The Compose demo, One server (kabar init), Kubernetes, Another way]
  - type: textarea
    id: doctor
    attributes:
      label: Output of kabar doctor
      description: If Kabar does not start, paste the end of its log instead.
      render: text
    validations:
      required: true
