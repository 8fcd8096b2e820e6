import {
  inspectionOf,
  type ActorRecord,
  type MessageRecord,
  type RequestReport,
  type RequestStage,
} from '../../../protocol/index.ts';
import { projectable } from '../../../protocol/commands/projectable.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

/** The API server's stages, in the order in which they run. */
export const STAGES = ['authentication', 'authorization', 'mutating', 'validation', 'validating'] as const;

export type StageState = 'passed' | 'refused' | 'skipped' | 'unreached' | 'idle';

/** The user's latest kubectl command, and the most notable request that it sent. */
export interface LatestRequest {
  readonly line: string;
  readonly atUs: number;
  /** Undefined if no request of the command has reached an API server. */
  readonly report: RequestReport | undefined;
  /** An API server reports its requests with a delay, so one can have arrived that has no report yet. */
  readonly isReceived: boolean;
  /** The API server that has the request, or else one that is running, or else any. */
  readonly server: ActorRecord | undefined;
}

/** A control plane component's processes, by machine name. */
export const instancesOf = (world: World, component: string): ActorRecord[] =>
  [...world.machinesByRole.keys('control-plane'), ...world.machinesByRole.keys('etcd')]
    .sort()
    .flatMap((machine) => world.get('actors', `${machine}/${component}`) ?? []);

export const isRead = ({ verb }: RequestReport): boolean => /^(get|list|watch|connect)$/.test(verb);

export const hasFailed = (report: RequestReport | undefined): boolean => (report?.code ?? 0) >= 400;

export const objectKeyOf = ({ resource, namespace, name }: RequestReport): string =>
  [resource, resource === 'namespaces' ? '' : namespace, name].filter(Boolean).join('/');

const rankOf = (report: RequestReport): number => (report.refusedAt ? 2 : isRead(report) ? 0 : 1);

export function latestRequest({ world, marks, messages, atUs, stepFromUs = 0 }: Snapshot): LatestRequest {
  const servers = instancesOf(world, 'kube-apiserver');
  const last = marks
    .actsUntil(atUs)
    .findLast(({ kind, method }) => kind === 'command' && !/^(traffic|stand-in)\b/.test(method));
  // A lesson's own command is drawn only in the step that is about it.
  const command = last?.params['isSetup'] && last.atUs < stepFromUs ? undefined : last;
  const [best] = servers
    .flatMap(
      (server) => inspectionOf(server, 'kube-apiserver')?.recentRequests.map((report) => ({ server, report })) ?? [],
    )
    .filter(({ report }) => command !== undefined && report.atUs >= command.atUs)
    .sort((a, b) => rankOf(b.report) - rankOf(a.report) || b.report.atUs - a.report.atUs);
  const line = command?.method ?? '';
  const sent = command && !best ? messages.between(command.atUs - 1, Math.min(atUs, command.atUs + SECOND_US)) : [];
  const hasArrived = ({ from, to, fate, receivedUs }: MessageRecord): boolean =>
    from === 'users/kubectl' && to.endsWith('/kube-apiserver') && fate === 'delivered' && receivedUs <= atUs;
  return {
    line: (/\bsecrets?\b/.test(line) ? projectable(line) : line).replace(/\s+/g, ' '),
    atUs: command?.atUs ?? -1,
    report: best?.report,
    isReceived: best !== undefined || sent.some(hasArrived),
    server: best?.server ?? servers.find(({ state }) => state === 'running') ?? servers[0],
  };
}

export const withoutCommand = (request: LatestRequest): LatestRequest => ({
  ...request,
  line: '',
  report: undefined,
  isReceived: false,
});

export function stageState(report: RequestReport | undefined, stage: RequestStage): StageState {
  if (!report) return 'idle';
  if (report.refusedAt === stage) return 'refused';
  if (report.passed.includes(stage)) return 'passed';
  const at = STAGES.indexOf(stage);
  const isBypassed = STAGES.slice(at + 1).some((later) => report.passed.includes(later) || later === report.refusedAt);
  const isDone = report.passed.includes('authorization') && (isRead(report) || (report.code ?? 400) < 400);
  return isBypassed || isDone ? 'skipped' : report.code === undefined ? 'idle' : 'unreached';
}
