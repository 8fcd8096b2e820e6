import { compileGoRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';

const parts: Readonly<Record<string, string>> = {
  '**': '.*',
  '*': '[^/]*',
  '?': '[^/]',
  '{': '(?:',
  '}': ')',
  ',': '|',
  '[!': '[^',
};

/** Whether a path matches a pattern with `*`, `**`, `?`, `[a-z]` and `{a,b}`. */
export function matchesGlob(pattern: string, path: string): boolean {
  const regexp = compileGoRegExp(
    `^(?:${pattern.replace(/\*\*|\[!|[*?{},.+()|$]/g, (part) => parts[part] ?? `\\${part}`)})$`,
  );
  return typeof regexp !== 'string' && regexp.test(path);
}

/** Whether the text of a `.helmignore` leaves out a file, or one of the folders that it's in. */
export function isIgnored(rules: string, path: string): boolean {
  const steps = path.split('/');
  const patterns = rules
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^[^#!]/.test(line));
  return [...patterns, 'templates/.?*'].some((rule) => {
    const pattern = rule.replace(/\/$/, '');
    return steps
      .slice(0, rule.endsWith('/') ? -1 : undefined)
      .some((step, i) =>
        matchesGlob(pattern.replace(/^\//, ''), pattern.includes('/') ? steps.slice(0, i + 1).join('/') : step),
      );
  });
}
