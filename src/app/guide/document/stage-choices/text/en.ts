export const stageChoices = {
  prompt: 'Select your answer in the picture, or here.',
  confirm: 'Select **Check** to submit this answer.',
  missed: "This isn't one of the answers. They have a letter and a dashed outline.",
} as const;
