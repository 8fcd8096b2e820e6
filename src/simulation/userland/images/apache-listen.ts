import { type BindFailure, type Bound, boundTo, joinAddress, splitAddress } from '../bind.ts';
import { normal, parentOf } from '../shell/world.ts';
import { optionsOf } from '../tools/options.ts';
import type { ProgramCall } from './image.ts';

export const HTTPD_CONF = '/usr/local/apache2/conf/httpd.conf';
/** Where Debian's Apache has its `Listen` directives. */
export const PORTS_CONF = '/etc/apache2/ports.conf';
export const DEFAULT_CONF = '# Kubeglass reads only the Listen directives of this file.\nListen 80\n';

/**
 * Returns where Apache listens. Differs: Apache reads only `Listen` from its configuration, doesn't follow `Include`,
 * and uses port 80 if it finds none.
 */
export function apacheBindings(call: ProgramCall, path: string): Bound {
  const [{ io }, text] = [call, apacheConfiguration(call, path)];
  const found = [...text.matchAll(/^[ \t]*Listen[ \t]+"?([^\s"]+)/gim)].map(([, one]) => splitAddress(one, 80));
  return boundTo(io, found.length === 0 || io.spec.leniency?.ignoresBindAddresses ? [splitAddress('80')] : found);
}

export const apacheBindError = (failure: BindFailure): string[] => [
  `(${failure.errno})${failure.reason}: AH00072: make_sock: could not bind to address ${joinAddress(failure)}`,
  'no listening sockets available, shutting down',
  'AH00015: Unable to open logs',
];

/** The text of the configuration file, which `path` is by default, and of `-C` and `-c`. */
export function apacheConfiguration({ io, words, variables }: ProgramCall, path: string): string {
  const { options } = optionsOf(words, 'fCcDdk');
  const file = io.files.read(normal(options.get('f') ?? path, parentOf(parentOf(path)))) ?? '';
  return [file, ...options.all('C', 'c').map(([, line]) => line)]
    .join('\n')
    .replace(/\$\{(\w+)\}/g, (whole, name: string) => variables.get(name) ?? whole);
}
