import { tryYaml } from '../../../yaml/index.ts';

/** Returns the string at a path in a YAML file that a user may have edited, or undefined if there is none. */
export function textAt(yaml: string, ...steps: readonly (string | number)[]): string | undefined {
  const read = tryYaml(yaml);
  let value: unknown = 'value' in read ? read.value : undefined;
  for (const step of steps)
    value = typeof value === 'object' && value !== null ? (value as Record<string | number, unknown>)[step] : undefined;
  return typeof value === 'string' ? value : undefined;
}
