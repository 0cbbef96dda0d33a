name: Something is wrong
description: A crash, a wrong result, an unclear message, or a page that is not true.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Issues are public. Send no rows of data, invitations, keys or secrets. For a flaw in security, read SECURITY.md first.
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
      description: Give the command and its output. After an unexpected error, repeat the command with `--verbose`.
    validations:
      required: true
  - type: textarea
    id: experiment
    attributes:
      label: The experiment
      description: The `experiment.yaml` of the run's folder, or your own file.
      render: yaml
  - type: textarea
    id: doctor
    attributes:
      label: Your machine
      description: The output of `gossip doctor --json`. Send it also if it ends with code 1, as it does without a GPU. If Gossip does not start, name your system and how you installed it.
      render: json
    validations:
      required: true
