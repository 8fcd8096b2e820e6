import { formatSpan, translate } from '../../i18n/index.ts';
import { percentOf } from '../../state/queries/traffic.ts';
import type { Lane } from './facts.ts';

interface ProbeVerdict {
  readonly text: string;
  readonly paint: 'ok' | 'bad' | 'ink-soft';
}

/** What the kubelet knows from its latest probe. */
export function verdictOf({ probe }: Lane): ProbeVerdict {
  const t = translate('queueView');
  if (!probe) return { text: t('probe.none'), paint: 'ink-soft' };
  const { last, threshold, timeoutUs, hasKilled } = probe;
  if (hasKilled) return { text: t('probe.killed', { count: threshold }), paint: 'bad' };
  if (!last) return { text: t('probe.notYet'), paint: 'ink-soft' };
  if (probe.isChoice) return { text: t('probe.probing'), paint: 'ink-soft' };
  if (last.passed) return { text: t('probe.passed', { time: formatSpan(Math.max(1_000, last.tookUs)) }), paint: 'ok' };
  const values = { failures: Math.min(threshold, last.inARow), threshold };
  return { text: t(last.tookUs >= timeoutUs ? 'probe.timedOut' : 'probe.failed', values), paint: 'bad' };
}

export function queueText({ state, load }: Lane): string {
  const t = translate('queueView');
  if (state !== 'running') return t(state);
  return load?.waiting ? t('waiting', { count: load.waiting, time: formatSpan(load.waitUs ?? 0) }) : t('noQueue');
}

export function cpuText({ load }: Lane): string {
  const t = translate('queueView');
  return load
    ? t(`cpu.${load.basis}`, { percent: load.basis === 'limit' ? Math.min(100, percentOf(load)) : percentOf(load) })
    : t('cpu.low');
}
