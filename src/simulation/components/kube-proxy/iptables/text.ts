/** One rule of a chain, as `iptables-save` prints it without `-A <chain>`. */
export interface Rule {
  readonly match: string;
  readonly target: string;
}

export interface Chain {
  readonly name: string;
  readonly rules: readonly Rule[];
}

export const comment = (text: string): string => `-m comment --comment "${text}"`;

/** Formats a probability as iptables-save does, with 31 bits of precision. */
export function probabilityText(probability: number): string {
  return (Math.round(probability * 2_147_483_648) / 2_147_483_648).toFixed(11);
}

export const linesOf = (chains: readonly Chain[]): string[] =>
  chains.flatMap(({ name, rules }) =>
    rules.map(({ match, target }) => `-A ${name} ${match === '' ? '' : `${match} `}-j ${target}`),
  );

/** One table as `iptables-save` prints it. */
export function saveText(table: string, chains: readonly Chain[]): string {
  const heads = chains.map(({ name }) => `:${name} ${name.startsWith('KUBE-') ? '-' : 'ACCEPT'} [0:0]`);
  return [`*${table}`, ...heads, ...linesOf(chains), 'COMMIT'].join('\n');
}
