import type { PacketRequest } from '../../contracts/programs.ts';
import { patternOf } from '../nginx/patterns.ts';
import { fitsHost } from './attach.ts';
import type { Match, ValueMatch } from './objects.ts';
import type { Entry, Server } from './plan.ts';

/** Returns the most specific matching host, '' for the catch-all, or undefined if no listener matches. */
export function hostFor({ hosts }: Server, asked: string): string | undefined {
  const name = asked.replace(/:\d+$/, '').toLowerCase();
  if (hosts.has(name)) return name;
  const [longest] = [...hosts.keys()]
    .filter((host) => host.startsWith('*.') && fitsHost(host, name))
    .sort((a, b) => b.length - a.length);
  return longest ?? (hosts.has('') ? '' : undefined);
}

/** Returns the first rule that matches a request. */
export function entryFor(entries: readonly Entry[], packet: PacketRequest): Entry | undefined {
  const [path, query = ''] = packet.path.split(/\?(.*)/s);
  const parameters = new Map(query.split('&').map((pair) => pair.split(/=(.*)/s) as [string, string | undefined]));
  return entries.find(
    ({ match: { path: wanted, method, headers = [], queryParams = [] } }) =>
      fitsPath(wanted, path) &&
      (method === undefined || method === (packet.method ?? 'GET')) &&
      headers.every((one) => fits(one, headerOf(packet, one.name))) &&
      queryParams.every((one) => fits(one, parameters.get(one.name))),
  );
}

/** A prefix matches whole path segments: `/v2` matches `/v2` and `/v2/items`, but not `/v20`. */
function fitsPath({ type = 'PathPrefix', value = '/' }: NonNullable<Match['path']> = {}, path: string): boolean {
  if (type === 'Exact') return path === value;
  const prefix = value.replace(/\/$/, '');
  return path === prefix || path.startsWith(`${prefix}/`);
}

const fits = ({ type, value }: ValueMatch, given: string | undefined): boolean =>
  given !== undefined && (type === 'RegularExpression' ? patternOf(value).test(given) : given === value);

function headerOf({ host, agent, headers = {} }: PacketRequest, name: string): string | undefined {
  const asked = name.toLowerCase();
  return asked === 'host' ? host : asked === 'user-agent' ? agent : headers[asked];
}
