/** Labels and taints as kubectl writes them on a line: `disk=ssd, tier=web` and `gpu=yes:NoSchedule`. */
type Taint = { readonly key: string; readonly value?: string; readonly effect: string };

const parts = (text: string): string[] =>
  text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');

export const labelsText = (labels: Readonly<Record<string, string>> | undefined): string =>
  Object.entries(labels ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .join(', ');

export function labelsFrom(text: string): Record<string, string> | undefined {
  const entries = parts(text).map((part) => {
    const [key, ...value] = part.split('=');
    return [key!.trim(), value.join('=').trim()] as const;
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

export const taintsText = (taints: readonly Taint[] | undefined): string =>
  (taints ?? [])
    .map(({ key, value, effect }) => `${key}${value === undefined ? '' : `=${value}`}:${effect}`)
    .join(', ');

/** A taint without an effect gets an empty one, so that validation lists the allowed values. */
export function taintsFrom(text: string): Taint[] | undefined {
  const taints = parts(text).map((part) => {
    const colon = part.lastIndexOf(':');
    const [name, effect] = colon < 0 ? [part, ''] : [part.slice(0, colon), part.slice(colon + 1)];
    const [key, value] = name.split('=');
    return { key: key!, ...(value === undefined ? {} : { value }), effect };
  });
  return taints.length === 0 ? undefined : taints;
}
