/**
 * Reads a meta tag that the server added to the page, or returns undefined. `served` is the path of the viewer's
 * socket, `outside` is the server's network address, and `class` is there if the server runs a class.
 */
export const serverTag = (name: 'served' | 'outside' | 'class'): string | undefined =>
  document.querySelector<HTMLMetaElement>(`meta[name="kubeglass-${name}"]`)?.content;
