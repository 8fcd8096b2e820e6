import { masked } from './label-mask.ts';

/** Whether a text fits the space that it has. */
export type Fits = (text: string) => boolean;

/** Cuts the middle out of a text until it fits. `head` is the share of the kept characters that come from its start. */
export function shorten(whole: string, fits: Fits, head = 0.5): string {
  const text = masked(whole);
  if (fits(text)) return text;
  const letters = [...text];
  for (let kept = Math.min(letters.length - 1, 200); kept > 0; kept--) {
    const start = Math.ceil(kept * head);
    const short = `${letters.slice(0, start).join('')}…${letters.slice(letters.length - kept + start).join('')}`;
    if (fits(short)) return short;
  }
  return fits('…') ? '…' : '';
}

/**
 * The longest prefix that ends in a dash and that the most names share, as the objects of a Helm release do. It is
 * empty for fewer than three names, and if it would save too little to be worth explaining.
 */
export function sharedPrefix(names: readonly string[]): string {
  const all = new Set(names.map(masked));
  const counts = new Map<string, number>();
  for (const name of all)
    for (const { index } of name.matchAll(/-(?=[a-z])/g)) {
      const prefix = name.slice(0, index + 1);
      counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
    }
  const isClear = (prefix: string): boolean => ![...all].some((name) => all.has(prefix + name));
  const shared = [...counts].filter(([prefix, count]) => count >= Math.max(3, 0.7 * all.size) && isClear(prefix));
  const useful = shared.filter(([prefix]) => prefix.length >= 5);
  return useful.sort(([a, withA], [b, withB]) => withB - withA || b.length - a.length)[0]?.[0] ?? '';
}

/** Shortens a set of names to fit, without `prefix`, so that no two get the same text. Keyed by the full name. */
export function shortNames(names: readonly string[], fits: Fits, prefix = ''): ReadonlyMap<string, string> {
  const rest = (name: string): string => masked(name.startsWith(prefix) ? name.slice(prefix.length) : name);
  const all = [...new Set(names)].sort();
  const fit = (name: string): string => {
    // A `namespace/name` has its namespace because the name doesn't tell it apart, so the name goes first.
    const start = name.slice(0, name.indexOf('/') + 1);
    const isAlone = start.length > prefix.length && !all.some((other) => other !== name && other.startsWith(start));
    return isAlone && !fits(rest(name)) ? shorten(rest(start).slice(0, -1), fits, 0.65) : shorten(rest(name), fits);
  };
  const result = new Map(all.map((name) => [name, fit(name)]));
  const taken = new Set(result.values());
  for (const short of [...taken]) {
    const twins = all.filter((name) => result.get(name) === short);
    if (twins.length === 1) continue;
    // Show the part where the names start to differ. If there is no room even for that, number them.
    const differs = [...rest(twins[0]!)].findIndex((letter, at) => twins.some((name) => rest(name)[at] !== letter));
    for (const name of twins) {
      const from = Math.max(0, rest(name).lastIndexOf('-', differs) + 1);
      let text = shorten(`${from > 0 ? '…' : ''}${rest(name).slice(from)}`, fits, 1);
      for (let number = 1; taken.has(text); number++)
        text = `${shorten(rest(name), (start) => fits(`${start}#${number}`), 1)}#${number}`;
      taken.add(text);
      result.set(name, text);
    }
  }
  return result;
}
