/** runc's error for a command that the container doesn't have. */
export const notFound = (word: string): string =>
  word.includes('/')
    ? `exec: "${word}": stat ${word}: no such file or directory`
    : `exec: "${word}": executable file not found in $PATH`;
