/** Search in the command palette. */
export const search = {
  placeholder: 'Search lessons, terms, actions and objects',
  empty: 'No results for "{{query}}". Try fewer words, a term such as Service or PVC, or the name of a pod or node.',
  glossaryTip: 'Try a single word or an abbreviation, such as pod or PVC.',
  groups: {
    exact: 'Exact match',
    lesson: 'Lessons',
    challenge: 'Challenges',
    story: 'Stories',
    term: 'Glossary',
    preset: 'Start a new cluster',
    action: 'Actions',
    object: 'Objects',
    change: 'Change the cluster',
    fault: 'Faults',
  },
};
