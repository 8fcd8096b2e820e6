import { parseArgs } from 'node:util';
import {
  freshSession,
  type KubernetesVersion,
  kubernetesVersions,
  LATEST_VERSION,
  MAX_NODES,
  onVersion,
  type SessionFile,
  type Topology,
  versionNamed,
  workers,
} from '../../protocol/index.ts';
import { isLoopback } from './address.ts';
import { type DataOptions, dataOptionsOf } from './data/options.ts';
import { readScenario } from './scenario.ts';

/** Virtual seconds per real second, `max` for as fast as possible, or `auto` for a speed that a person can follow. */
export type Speed = number | 'max' | 'auto';

export interface ServeOptions {
  readonly host: string;
  /** 0 takes any free port. */
  readonly port: number;
  /** With port 0, the port to try first. */
  readonly preferredPort?: number;
  readonly speed: Speed;
  /** The initial cluster and the commands to run in it. */
  readonly session: SessionFile;
  /** Where to keep the session on disk. If undefined, it's only in memory. */
  readonly data?: DataOptions;
  readonly headless: boolean;
  /** Where to write a kubeconfig. If undefined, none is written. */
  readonly kubeconfig: string | undefined;
  /** The token required for write access. If undefined, none is required. */
  readonly token?: string;
  /** Students can join. Without `token`, the server generates one. */
  readonly class?: boolean;
  /** Serve HTTPS with a certificate that the server generates. */
  readonly tls?: boolean;
  /**
   * Origins that may show the page in a frame, as Content-Security-Policy sources such as `https://course.example`.
   * Default: none.
   */
  readonly framedBy?: readonly string[];
}

/** An invalid command line. The message is shown to the user. */
export class UsageError extends Error {
  override name = 'UsageError';
}

/** These flags are documented in bin/usage.txt. */
export const flags = {
  port: { type: 'string' },
  host: { type: 'string', default: '127.0.0.1' },
  token: { type: 'string' },
  class: { type: 'boolean', default: false },
  tls: { type: 'boolean', default: false },
  nodes: { type: 'string' },
  zones: { type: 'string' },
  'kubernetes-version': { type: 'string' },
  speed: { type: 'string' },
  seed: { type: 'string' },
  scenario: { type: 'string' },
  data: { type: 'string' },
  'new-class': { type: 'boolean', default: false },
  'no-save': { type: 'boolean', default: false },
  kubeconfig: { type: 'string' },
  headless: { type: 'boolean', default: false },
  'framed-by': { type: 'string' },
} as const;

/** Parses a command line. The leading `serve` is optional. Throws UsageError. */
export function parseServeOptions(argv: readonly string[]): ServeOptions {
  const { values, positionals } = parsed(argv);
  if (positionals.length > 1 || (positionals[0] ?? 'serve') !== 'serve')
    throw new UsageError(`${positionals.join(' ')}: unknown command`);
  if (values.data === '') throw new UsageError('--data: requires a directory, such as --data my-class');
  const hasData = values.data !== undefined;
  if (values['no-save'] && hasData) throw new UsageError('--no-save: cannot be combined with --data');
  if (values['new-class'] && (hasData || !values.class))
    throw new UsageError('--new-class: requires --class, and cannot be combined with --data');
  refuseOpenDoor(values.host, values.token, values.class);
  return {
    host: values.host,
    token: values.token,
    class: values.class,
    tls: values.tls,
    port: whole('port', values.port ?? '8001', 0, 65_535),
    speed: speedOf(values.speed ?? '1'),
    session: sessionOf(values),
    data: hasData || (values.class && !values['no-save']) ? dataOptionsOf(values, values['new-class']) : undefined,
    headless: values.headless,
    kubeconfig: values.kubeconfig,
    framedBy: framersIn(values['framed-by'], values.headless),
  };
}

function refuseOpenDoor(host: string, token: string | undefined, isClass: boolean): void {
  if (token !== undefined && token.length < MIN_TOKEN)
    throw new UsageError(`--token: must have at least ${MIN_TOKEN} characters`);
  if (host === '') throw new UsageError('--host: requires an address, such as 127.0.0.1 or 0.0.0.0');
  if (token === undefined && !isClass && !isLoopback(host))
    throw new UsageError(`--host ${host}: a non-loopback address requires --token`);
}

const MIN_TOKEN = 8;

/**
 * Parses a list such as `https://course.example,http://localhost:*`. Paths are rejected because browsers compare only
 * origins.
 */
function framersIn(list: string | undefined, headless: boolean): readonly string[] {
  if (list === undefined) return [];
  if (headless) throw new UsageError('--framed-by: with --headless there is no page to frame');
  return list.split(',').map((part) => {
    const site = part.trim().replace(/\/$/, '');
    if (SITE.test(site)) return site;
    const [, meant = 'https://course.example'] = /^(https?:\/\/[^/]+)\//.exec(site) ?? [];
    throw new UsageError(
      `--framed-by ${part}: must be a list of origins, such as ${SITE.test(meant) ? meant : 'https://course.example'}`,
    );
  });
}

/** An origin. `*.` matches any subdomain and `:*` matches any port. */
const SITE = /^https?:\/\/(\*\.)?[a-z\d]([a-z\d.-]*[a-z\d])?(:(\d{1,5}|\*))?$/i;

type ClusterFlags = Readonly<Partial<Record<'scenario' | 'seed' | 'nodes' | 'zones' | 'kubernetes-version', string>>>;

function versionOf(name: string | undefined): KubernetesVersion | undefined {
  const version = versionNamed(name);
  if (name !== undefined && !version)
    throw new UsageError(`--kubernetes-version ${name}: must be one of: ${kubernetesVersions.join(', ')}`);
  return version;
}

function sessionOf({ scenario, seed, nodes, zones, 'kubernetes-version': name }: ClusterFlags): SessionFile {
  const version = versionOf(name);
  if (scenario === undefined)
    return freshSession(
      seed ?? 'kubeglass',
      worldOf(
        nodes === undefined ? undefined : whole('nodes', nodes, 1, MAX_NODES),
        zones?.split(',').filter((zone) => zone !== ''),
        version,
      ),
    );
  if (nodes !== undefined || zones !== undefined)
    throw new UsageError('--scenario: cannot be combined with --nodes or --zones');
  try {
    const session = readScenario(scenario, seed, (problem) => console.error(`serve: --scenario: ${problem}`));
    return version ? { ...session, topology: onVersion(session.topology, version) } : session;
  } catch (error) {
    throw new UsageError(`--scenario: ${(error as Error).message}`);
  }
}

/**
 * Worker nodes named from node-0, and a control plane without a Node. With a count, the nodes are hollow. Without one,
 * there are three that pull images and run programs, with the storage and metrics of the page's default cluster.
 * Throws UsageError if `zones` is empty.
 */
export function worldOf(
  count: number | undefined,
  zones: readonly string[] = ['zone-a', 'zone-b', 'zone-c'],
  kubernetesVersion = LATEST_VERSION,
): Topology {
  if (zones.length === 0) throw new UsageError('--zones: requires at least one zone');
  const size = count === undefined ? { count: 3, storage: true, metrics: true } : { count, hollow: true };
  return workers({ ...size, zones, kubernetesVersion, firstIndex: 0, controlPlaneNode: false });
}

function parsed(argv: readonly string[]) {
  try {
    return parseArgs({ args: [...argv], options: flags, allowPositionals: true });
  } catch (error) {
    // Keep only the first sentence. The rest is about positional arguments, which don't apply here.
    throw new UsageError((error as Error).message.split(/\. |\.?\n/)[0]);
  }
}

function whole(name: string, text: string, least: number, most: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < least || value > most)
    throw new UsageError(`--${name} ${text}: must be a whole number between ${least} and ${most}`);
  return value;
}

function speedOf(text: string): Speed {
  if (text === 'max' || text === 'auto') return text;
  const value = Number(text);
  if (!(value >= MIN_SPEED && value <= MAX_SPEED))
    throw new UsageError(`--speed ${text}: must be max, auto or a number between ${MIN_SPEED} and ${MAX_SPEED}`);
  return value;
}

export const MIN_SPEED = 0.01;
export const MAX_SPEED = 10_000;
