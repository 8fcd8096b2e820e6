/** Resolves `.`, `..` and repeated slashes. An empty result is `.`. Source: Go's path.Clean. */
export function cleanPath(path: string): string {
  const [steps, isAbsolute] = [[] as string[], path.startsWith('/')];
  for (const step of path.split('/')) {
    if (step === '..' && (isAbsolute || (steps.at(-1) ?? '..') !== '..')) steps.pop();
    else if (step !== '' && step !== '.') steps.push(step);
  }
  return (isAbsolute ? '/' : '') + steps.join('/') || '.';
}
