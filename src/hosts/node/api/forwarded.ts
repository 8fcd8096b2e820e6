import type { IncomingHttpHeaders } from 'node:http';
import { contentOf, type RequestHeaders } from '../../../simulation/cluster/api.ts';

/** Headers of the connection, and those that can hold this server's token, which a session must not store. */
const DROPPED =
  /^(connection|keep-alive|te|trailer|transfer-encoding|upgrade|expect|proxy-.*|host|user-agent|cookie|referer|impersonate-.*)$/;

/** A real client's request, for a program in the cluster. */
export function forwardedRequest(method: string, all: IncomingHttpHeaders, body: Uint8Array): RequestHeaders {
  const kept = Object.entries(all).filter(([name, value]) => value !== undefined && !DROPPED.test(name));
  const headers = Object.fromEntries(kept.map(([name, value]) => [name, String(value)]));
  const { host = 'localhost', 'user-agent': agent = '-' } = all;
  return { method, host, agent, headers, ...(body.length > 0 && { data: contentOf(body) }) };
}
