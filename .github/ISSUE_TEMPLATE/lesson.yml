name: Lesson problem
description: A lesson or challenge is wrong, unclear or can't be finished.
body:
  - type: input
    id: lesson
    attributes:
      label: Lesson and step
      description: The lesson's title or link, and the step's heading.
    validations:
      required: true
  - type: dropdown
    id: language
    attributes:
      label: Language
      options: [English, 한국어]
    validations:
      required: true
  - type: textarea
    id: problem
    attributes:
      label: What is wrong?
      description: Quote the text that is wrong or unclear, or the message that the lesson showed.
    validations:
      required: true
  - type: textarea
    id: commands
    attributes:
      label: What did you run?
      description: If the lesson rejected a real fix or accepted a fake one, paste your commands.
      render: shell
