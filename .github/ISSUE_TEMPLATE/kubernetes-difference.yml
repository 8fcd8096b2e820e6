name: Difference from real Kubernetes
description: Kubeglass behaves differently from a real cluster.
body:
  - type: markdown
    attributes:
      value: Kubeglass simulates Kubernetes v1.32 to v1.37. The known differences are in docs/FIDELITY.md and docs/APPENDIX.md.
  - type: textarea
    id: steps
    attributes:
      label: Commands and manifests
      description: The smallest example that shows the difference, or a link from **Share**. Leave out real credentials.
    validations:
      required: true
  - type: textarea
    id: kubeglass
    attributes:
      label: What does Kubeglass do?
      render: text
    validations:
      required: true
  - type: textarea
    id: kubernetes
    attributes:
      label: What does Kubernetes do?
      description: Paste a real cluster's output, or link to the Kubernetes documentation or source code.
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The Kubeglass version, commit or site, and the real cluster's version and distribution.
