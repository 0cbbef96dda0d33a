name: A report from your machine
description: Gossip on a GPU, on Windows or on macOS, whether it worked or not.
body:
  - type: textarea
    id: doctor
    attributes:
      label: Your machine
      description: The output of `gossip doctor --json`, also if it ends with code 1. Issues are public, so look through its paths first.
      render: json
    validations:
      required: true
  - type: textarea
    id: what
    attributes:
      label: What did you run, and how did it end?
