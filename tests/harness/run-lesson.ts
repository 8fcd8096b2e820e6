/** A lesson whose first step has a Run button, and whose second step offers a rewind once the namespace is deleted. */
export const RUN_LESSON = `---
kubeglass: 1
id: run
title: Run
scenario: {nodes: 3, running: []}
startAtMs: 600000
---
## Create a namespace
\`\`\`sh run
kubectl create ns first
\`\`\`
\`\`\`yaml step
check: [{get: ns/first}]
\`\`\`
## Keep it
\`\`\`yaml step
check: [{get: ns/first, jsonpath: '{.metadata.labels.kept}', equals: 'yes'}]
keep: [{get: ns/first, jsonpath: '{.status.phase}', equals: Active, otherwise: The namespace was deleted.}]
\`\`\`
## Well done
`;
