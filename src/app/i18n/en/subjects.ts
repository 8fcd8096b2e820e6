/** The layers that draw selectors, disruption budgets and custom resources. */
export const subjects = {
  more_one: '+{{count}} more',
  more_other: '+{{count}} more',
  selectors: {
    selects: 'selects',
    found: 'found {{found}}',
    finds: 'finds {{found}} of {{desired}}',
    findsPods_one: 'finds {{count}} pod',
    findsPods_other: 'finds {{count}} pods',
    empty: 'Nothing selects pods yet. Create a Deployment or a Service.',
  },
  budget: {
    floor_one: '{{count}} pod must stay Ready.',
    floor_other: '{{count}} pods must stay Ready.',
    spare: '{{allowed}} to spare.',
    none: 'None to spare.',
    waiting: 'None to spare until another is Ready.',
    below: 'Below the budget, with {{ready}} Ready.',
    noPods: 'Its selector finds no pods.',
    refused: 'Eviction refused (429)',
    empty: 'There is no PodDisruptionBudget, so a drain evicts all of a node’s pods at once.',
  },
  operator: {
    owns: 'owns',
    ownsNothing: 'Nothing belongs to it',
    noObjects: 'No {{kind}} yet',
    unread: 'No pod asks for {{kind}} objects',
    empty: 'There are no custom resources. Apply a CustomResourceDefinition to add a kind.',
  },
} as const;
