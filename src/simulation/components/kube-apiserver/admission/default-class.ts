import { compareStrings } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';

/** Returns the name of the newest class annotated as the default. Ties are broken alphabetically. */
export function newestDefault(classes: readonly KubeObject[], annotations: readonly string[]): string | undefined {
  let chosen: KubeObject | undefined;
  for (const one of classes) {
    const isDefault = annotations.some((annotation) => one.metadata.annotations?.[annotation] === 'true');
    if (isDefault && (chosen === undefined || isNewer(one, chosen))) chosen = one;
  }
  return chosen?.metadata.name;
}

function isNewer({ metadata: a }: KubeObject, { metadata: b }: KubeObject): boolean {
  const age = compareStrings(String(a.creationTimestamp ?? ''), String(b.creationTimestamp ?? ''));
  return age !== 0 ? age > 0 : compareStrings(a.name!, b.name!) < 0;
}
