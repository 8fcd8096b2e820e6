/** Shortens kubectl's output to fit under the editor: no API groups, and no unchanged objects beside changed ones. */
export function applySummary(stdout: string): string {
  const lines = stdout
    .trim()
    .split('\n')
    .map((line) => line.replace(/^([a-z]+)\.[a-z0-9.-]+(?=\/| ")/, '$1'));
  const changed = lines.filter((line) => !line.endsWith(' unchanged'));
  return (changed.length > 0 ? changed : lines).join('\n');
}
