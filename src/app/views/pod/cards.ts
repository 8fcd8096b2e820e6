// What the cards of a pod's containers and volumes say.
import { FileText, RotateCw, Variable, type LucideIcon } from 'lucide-react';
import { SECOND_US } from '../../../protocol/time.ts';
import { podStatusOf, statusTone } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import type { Tone } from '../../ui/index.ts';
import type { Paint } from '../drawing/model.ts';
import { secondsText } from '../drawing/time-chart.ts';
import type { ContainerFacts, ProbeFacts } from './containers.ts';
import type { Entry, VolumeFacts } from './data.ts';
import type { PodFacts } from './facts.ts';
import { handlerText, mebibytes, statusOf } from './spec.ts';

export interface Row {
  readonly text: string;
  readonly paint?: Paint;
  readonly icon?: LucideIcon;
  /** A name and its value, which is cut instead of wrapped. */
  readonly mono?: boolean;
  /** A probe's failures in a row, out of its threshold. */
  readonly slots?: { readonly filled: number; readonly count: number };
  /** A share of a limit. */
  readonly gauge?: number;
  /** Explains the slots, if there is room after them. */
  readonly caption?: string;
}

export interface Card {
  readonly name: string;
  readonly detail: string;
  readonly state?: { readonly text: string; readonly tone: Tone };
  readonly rows: readonly Row[];
}

const MAX_ENTRIES = 3;

/** A container's state: what its process is really doing, or else what its status says. */
function stateOf({ pod, isGone }: PodFacts, { spec, phase, last }: ContainerFacts): NonNullable<Card['state']> {
  const t = translate('podView');
  if (phase?.state === 'backOff') return { text: 'CrashLoopBackOff', tone: 'bad' };
  if (phase) return { text: t(`phase.${phase.state}`), tone: phaseTones[phase.state] };
  const { waiting, running, terminated } = statusOf(pod, spec.name)?.state ?? {};
  const reason = waiting?.reason ?? '';
  if (statusTone(reason) === 'bad') return { text: reason, tone: 'bad' };
  const exit = last?.exit ?? (terminated && { code: terminated.exitCode, reason: terminated.reason ?? 'Terminated' });
  if (exit) return { text: exit.reason, tone: exit.code === 0 ? 'done' : 'bad' };
  if (isGone) return { text: t('deleted'), tone: 'done' };
  return running ? { text: 'Running', tone: 'ok' } : { text: 'Waiting', tone: 'wait' };
}

export const phaseTones = {
  running: 'ok',
  hanging: 'bad',
  stopping: 'lost',
  backOff: 'wait',
  noPower: 'done',
} as const satisfies Record<string, Tone>;

const failuresOf = ({ last, threshold }: ProbeFacts): number =>
  last?.passed === false ? Math.min(threshold, last.inARow) : 0;

/** What will happen to a container next, or why it is waiting or has failed for good. */
function outlookOf({ pod, nowUs, containers }: PodFacts, { spec, phase, kills, probes, last }: ContainerFacts): Row[] {
  const t = translate('podView');
  if (phase?.state === 'backOff')
    return [
      {
        text: phase.toUs > nowUs ? t('backOffEnds', { time: secondsText(phase.toUs - nowUs) }) : t('restartsSoon'),
        paint: 'wait',
      },
    ];
  if (phase?.state === 'stopping')
    return [{ text: t('killedIn', { time: secondsText(kills.at(-1)!.deadlineUs - nowUs) }), paint: 'wait' }];
  const fatal = probes.find((probe) => probe.type !== 'readiness' && failuresOf(probe) > 0);
  if (fatal && phase && phase.state !== 'noPower')
    return [{ text: t('failuresLeft', { count: Math.max(1, fatal.threshold - failuresOf(fatal)) }), paint: 'bad' }];
  if (phase?.state === 'hanging' && !spec.livenessProbe) return [{ text: t('noLiveness'), paint: 'bad' }];
  const lastError = podStatusOf(pod).phase === 'Failed' && last?.exit?.code ? last.lastLogLine : undefined;
  const message = statusOf(pod, spec.name)?.state?.waiting?.message ?? lastError;
  if (message && !phase) return [{ text: message.length > 140 ? `${message.slice(0, 140)}…` : message, paint: 'bad' }];
  const before = containers.slice(
    0,
    containers.findIndex((one) => one.spec === spec),
  );
  const blocker = before.find((one) => one.spec.role === 'init' && one.phase && one.last?.exit?.code !== 0);
  return !last && blocker ? [{ text: t('waitsFor', { name: blocker.spec.name }), paint: 'wait' }] : [];
}

function entryRows(
  entries: readonly Entry[],
  icon: LucideIcon,
  note: 'oldVariable' | 'oldFile',
  hasMore = false,
): Row[] {
  const t = translate('podView');
  const rows = entries.slice(0, MAX_ENTRIES).map(({ name, value, newer }): Row => {
    const text = value === '' ? name : `${name}${note === 'oldFile' ? ': ' : '='}${value}`;
    return { text, icon, mono: true, ...(newer !== undefined && { paint: 'wait' }) };
  });
  const rest = entries.length - MAX_ENTRIES;
  if (rest > 0) rows.push({ text: t('more', { number: `${rest}${hasMore ? '+' : ''}` }), paint: 'ink-soft' });
  const newer = entries.find((entry) => entry.newer !== undefined)?.newer;
  return newer === undefined ? rows : [...rows, { text: t(note, { value: newer.slice(0, 24) }), paint: 'wait' }];
}

export function containerCard(facts: PodFacts, container: ContainerFacts): Card {
  const t = translate('podView');
  const { spec, probes, limitBytes, memory, exits } = container;
  const rows = probes.map((probe): Row => {
    const time = secondsText((probe.spec.periodSeconds ?? 10) * SECOND_US);
    const text = t(container.isProbedOnce ? 'probeOnce' : 'probeRow', {
      probe: t(`probe.${probe.type}`),
      handler: handlerText(probe.spec),
      time,
    });
    const slots = { filled: failuresOf(probe), count: probe.threshold };
    return { text, slots, caption: t('failures', { failed: slots.filled, threshold: slots.count }) };
  });
  const used = memory.at(-1)?.value ?? 0;
  if (limitBytes > 0)
    rows.push({
      text: t('memoryRow', { used: mebibytes(used), limit: mebibytes(limitBytes) }),
      gauge: used / limitBytes,
    });
  const count = statusOf(facts.pod, spec.name)?.restartCount ?? 0;
  const exit = exits.at(-1);
  const probe = probes.find(({ type }) => type === exit?.kill?.cause)?.type;
  const cause = probe ? t('failedProbe', { probe }) : exit && t('exit', { reason: exit.reason, code: exit.code });
  if (count > 0) rows.push({ text: t('restarts', { number: count }) + (cause ? ` (${cause})` : ''), icon: RotateCw });
  return {
    name: spec.name,
    detail: spec.role === 'app' ? (spec.image ?? '').split('/').at(-1)! : t(`role.${spec.role}`),
    state: stateOf(facts, container),
    rows: [
      ...rows,
      ...entryRows(facts.variables.get(spec.name)!, Variable, 'oldVariable'),
      ...outlookOf(facts, container),
    ],
  };
}

export function volumeCard({ name, type, files, hasMore }: VolumeFacts): Card {
  const t = translate('podView');
  const rows = entryRows(files ?? [], FileText, 'oldFile', hasMore);
  if (files?.length === 0) rows.push({ text: t('noFiles'), paint: 'ink-soft' });
  if (type === 'emptyDir') rows.push({ text: t('emptyDir'), paint: 'ink-soft' });
  return { name, detail: type === 'persistentVolumeClaim' ? 'PVC' : type, rows };
}
