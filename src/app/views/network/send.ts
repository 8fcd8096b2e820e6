import type { CommandResult } from '../../../protocol/index.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { entriesOf } from '../../kit/traffic/entries.ts';
import { namespaceFlag, type World } from '../../state/index.ts';
import { outsideAddress } from './services.ts';

export const programs = ['curl', 'wget', 'nslookup'] as const;
export type Program = (typeof programs)[number];

/** The sender that isn't a pod. */
export const OUTSIDE = 'outside';
/** A blocked connection would otherwise wait for two minutes. */
const TIMEOUT_SECONDS = 5;
const ADDRESS = /^(https?:\/\/)?([a-z\d][\w.-]*)(:\d{1,5})?([/?][^\s']*)?$/i;

const quoted = (word: string): string => (/^[\w./:=-]+$/.test(word) ? word : `'${word}'`);

/** The HTTP client that a pod's image most likely has. */
export function programFor(world: World, from: string): Program {
  const image = String(world.object(from)?.object['spec']?.containers?.[0]?.image ?? '');
  return /busybox|alpine/.test(image) ? 'wget' : 'curl';
}

/** The address of the controller that serves a host of an Ingress or a Gateway. No DNS server knows such a host. */
function controllerFor(world: World, host: string): string | undefined {
  const names = [host, host.replace(/^[^.]+/, '*')];
  const front = entriesOf(world).find(({ rules }) => rules.some((rule) => names.includes(rule.host ?? '')))?.front;
  return front && outsideAddress(world, front);
}

/** The command line that sends a request from `OUTSIDE` or a pod's key. Undefined if the address isn't valid. */
export function commandFor(world: World, from: string, program: Program, address: string): string | undefined {
  const [whole, scheme = '', host = '', port = '', path = ''] = ADDRESS.exec(address.trim()) ?? [];
  if (!whole) return undefined;
  const controller = port === '' && scheme !== 'https://' ? controllerFor(world, host) : undefined;
  const url = quoted(controller ? controller + path : whole);
  const header = (flag: string): string => (controller ? `${flag} 'Host: ${host}' ` : '');
  const lines = {
    curl: `curl -m ${TIMEOUT_SECONDS} ${scheme === 'https://' ? '-k ' : ''}${header('-H')}${url}`,
    wget: `wget -qO- -T ${TIMEOUT_SECONDS} ${header('--header')}${url}`,
    nslookup: `nslookup ${host}`,
  };
  if (from === OUTSIDE) return lines.curl;
  const { name, namespace } = splitObjectKey(from);
  return `kubectl exec ${name}${namespaceFlag(namespace)} -- ${lines[program]}`;
}

/** curl's exit codes for a connection that failed and for a timeout. */
const CONNECTION_FAILURES = new Set([7, 28]);

/** Whether a command from `commandFor` failed after it sent a traced packet. Packets to localhost aren't traced. */
export function failedOnTheWay(line: string, { exitCode, stderr }: CommandResult): boolean {
  if (/[ /'](localhost|127\.)/.test(line)) return false;
  return line.startsWith('curl') ? CONNECTION_FAILURES.has(exitCode) : stderr.includes('command terminated with');
}
