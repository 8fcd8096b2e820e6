name: Bug
description: The page, the server or a command doesn't work.
body:
  - type: markdown
    attributes:
      value: Issues are public, so leave out tokens and real credentials. To report a vulnerability, see SECURITY.md.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: Include the exact error message, if there is one.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can we reproduce it?
      description: List the steps. A link or a session file from **Share** replays everything that you did.
    validations:
      required: true
  - type: input
    id: environment
    attributes:
      label: Version and environment
      description: The Kubeglass version, commit or site, and your browser or Node.js version and operating system.
    validations:
      required: true
