// The released text of each built-in lesson that has changed since. Hand-ins and saved clusters only replay with it.

/** Vite replaces this with the names alone, so an unknown revision downloads nothing. */
const names = Object.keys(import.meta.glob('./*.txt', { base: '../../../../../lessons/earlier', query: '?raw' }));

/** The English file of a built-in lesson's earlier revision, if it was kept. Rejects if the download fails. */
export async function earlierSource(id: string, revision: string): Promise<string | undefined> {
  const name = `./${id}.${revision}.txt`;
  return names.includes(name) ? (await import('./earlier-texts.ts')).texts[name] : undefined;
}
