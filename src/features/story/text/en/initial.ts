/** Where the first screen offers a story. */
export const storyMenu = {
  pod: 'How a pod is created, in nine steps',
  steps: 'Watch it step by step',
} as const;
