/** Where the first screen offers a story. */
export const storyMenu = {
  steps: 'Watch it step by step',
} as const;
