// The released text of each built-in lesson that has changed since. Hand-ins and saved clusters only replay with it.
const files = import.meta.glob('./earlier/*.txt', { query: '?raw', import: 'default' }) as Readonly<
  Record<string, () => Promise<string>>
>;

/** The English file of a built-in lesson's earlier revision, if it was kept. Rejects if the download fails. */
export const earlierSource = async (id: string, revision: string): Promise<string | undefined> =>
  files[`./earlier/${id}.${revision}.txt`]?.();
