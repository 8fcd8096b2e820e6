const LOCAL = /^(127(\.\d+){3}|localhost|-?::1|\[::1\])$/;

/** Whether a server that binds to these addresses is reachable only through loopback. */
export const isLocalOnly = (addresses: string | undefined): boolean =>
  addresses !== undefined && addresses !== '' && addresses.split(/[\s,]+/).every((one) => LOCAL.test(one));

/**
 * Extracts the listening ports from a server's arguments: `--port=8080`, `-p 8080`, `--bind 0.0.0.0:8000`,
 * `--web.listen-address=:9100`.
 */
export function saidPorts(words: readonly string[]): { readonly ports: readonly number[]; readonly isLocal: boolean } {
  const text = words.join(' ');
  const numbers = [...text.matchAll(/(?:^|\s)(?:--?[\w.-]*port|-p)[=\s](\d{2,5})(?=\s|$)/gi)].map(([, port]) =>
    Number(port),
  );
  const places = [...text.matchAll(/(?:^|[\s=])([\d.]+|localhost|\[::1?\]|\*|):(\d{2,5})(?=\s|$)/g)];
  const isLocal = places.length > 0 && numbers.length === 0 && places.every(([, address]) => LOCAL.test(address));
  return { ports: [...new Set([...numbers, ...places.map(([, , port]) => Number(port))])], isLocal };
}
