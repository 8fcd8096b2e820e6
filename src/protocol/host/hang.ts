/** The watchdog's policy, shared by the page and `kubeglass serve`: when the simulation hangs, and how it recovers. */
import { subjectsOf } from '../behaviors/behavior-fields.ts';
import type { SimulationCommand } from '../commands/commands.ts';
import { isFleet } from '../records/fleet.ts';
import { withoutOutcomes } from '../sessions/outcomes.ts';
import type { SessionFile } from '../sessions/session-file.ts';
import type { Topology } from '../scenarios/topology.ts';

const LIMIT_MS = 5_000;
/** In a large cluster, one legitimate step (creating the nodes, listing all pods) takes longer. */
const LIMIT_MS_PER_NODE = 10;
const LIMIT_MS_PER_POD = 0.3;
/** A hang this close to the previous one in virtual time counts as the same hang. */
const SAME_HANG_US = 60_000_000;
const MAX_DESCRIPTION = 200;

/** Where the simulation stopped making progress. */
export interface Hang {
  /** Virtual time, in µs. */
  readonly atUs: number;
  /** Log indexes of the commands that caused it. Empty if no command was involved, absent if the cause is unknown. */
  readonly cause?: readonly number[] | undefined;
}

/** What the user is told after a hang. */
export interface HangReport {
  /** How many commands were removed from the log. */
  readonly removed: number;
  /** The removed commands as the user would type them, shortened. Empty if none was removed or the viewer may not see it. */
  readonly command: string;
  /** True if the cause was unknown and the most recent commands were removed. */
  readonly isGuess: boolean;
  /** The session before any command was removed. Absent for a viewer who may not see it. */
  readonly original?: SessionFile;
}

/** The policy for one host. It remembers the previous hang, so that one that keeps coming back is resolved after a few tries. */
export class HangPolicy {
  private lastHangUs = -Infinity;
  private guesses = 0;
  private emptyRestarts = 0;

  /** How much CPU time, in ms, the simulation may use without progress. Doubles when restarts that remove nothing don't help. */
  limitMs(topology: Topology): number {
    const pods = (topology.running ?? []).reduce((sum, { replicas }) => sum + replicas, 0);
    const extraMs = isFleet(topology) ? topology.nodes.length * LIMIT_MS_PER_NODE + pods * LIMIT_MS_PER_POD : 0;
    return (LIMIT_MS + extraMs) * 2 ** Math.max(0, this.emptyRestarts - 1);
  }

  /**
   * Returns the session to restart from: the same one without the commands that caused the hang. If the cause is
   * unknown, it removes the most recent change before the hang, and twice as many each time the hang comes back.
   */
  recover(
    original: SessionFile,
    { atUs, cause }: Hang,
  ): { readonly session: SessionFile; readonly report: HangReport } {
    if (Math.abs(atUs - this.lastHangUs) > SAME_HANG_US) this.guesses = this.emptyRestarts = 0;
    this.lastHangUs = atUs;
    const indexes = new Set(cause ?? changesUntil(original, atUs).slice(-(2 ** this.guesses++)));
    const removed = original.commands.filter((_, index) => indexes.has(index));
    this.emptyRestarts = removed.length === 0 ? this.emptyRestarts + 1 : 0;
    const rest = withoutOutcomes(original);
    return {
      session: {
        ...rest,
        commands: rest.commands.filter((_, index) => !indexes.has(index)),
        playheadUs: Math.max(original.playheadUs, atUs),
      },
      report: {
        removed: removed.length,
        command: shorten(removed.map(({ command }) => describe(command).trimEnd()).join('\n')),
        isGuess: cause === undefined && removed.length > 0,
        original,
      },
    };
  }
}

/** A command as a person would type it, shortened. */
export const describeCommand = (command: SimulationCommand): string => shorten(describe(command).trimEnd());

const changesUntil = ({ commands }: SessionFile, untilUs: number): number[] =>
  commands.flatMap(({ atUs, command }, index) => (atUs <= untilUs && isChange(command) ? [index] : []));

/** False for read requests and disconnects. */
export function isChange(command: SimulationCommand): boolean {
  if (command.type !== 'api') return command.type !== 'hang-up';
  return 'verb' in command.request && !['get', 'list', 'watch'].includes(command.request.verb);
}

/** Also replaces control characters, because the text is printed to a console. */
function shorten(text: string): string {
  const short = text.length > MAX_DESCRIPTION ? `${text.slice(0, MAX_DESCRIPTION)}…` : text;
  return short.replace(/(?!\n)\p{Cc}/gu, ' ');
}

function describe(command: SimulationCommand): string {
  switch (command.type) {
    case 'terminal':
      return command.input;
    case 'kubectl':
      return command.line.startsWith('kubectl') ? command.line : `kubectl ${command.line}`;
    case 'apply':
      return `kubectl apply -f -\n${command.manifest}`;
    case 'delete-manifest':
      return `kubectl delete -f -\n${command.manifest}`;
    case 'editor':
      return `edit\n${command.text ?? ''}`;
    case 'import':
    case 'write-files':
      return command.type;
    case 'fetched':
      return `fetch ${command.url}`;
    case 'fault':
      return `fault ${command.fault} ${String(command.target)}`;
    case 'traffic':
      return `traffic ${command.service} ${command.requestsPerSecond}/s`;
    case 'behavior':
      return `behavior ${subjectsOf(command.behaviors).join(' ')}`;
    case 'stand-in':
      return `stand-in ${command.images.join(' ')}`;
    case 'input':
      return command.data ?? '^D';
    case 'hang-up':
      return 'disconnect';
    case 'api':
      return describeRequest(command.request);
  }
}

function describeRequest(request: Extract<SimulationCommand, { type: 'api' }>['request']): string {
  if ('path' in request) return `get ${request.path}`;
  const { verb, resource, subresource, name } = request;
  const body = request.body as { metadata?: { name?: unknown }; command?: unknown } | null | undefined;
  const object = name ?? body?.metadata?.name;
  const target = typeof object === 'string' ? `${resource}/${object}` : resource;
  const words = verb === 'connect' ? [subresource, target] : [verb, target, subresource];
  return [...words, Array.isArray(body?.command) && `-- ${body.command.join(' ')}`].filter(Boolean).join(' ');
}
