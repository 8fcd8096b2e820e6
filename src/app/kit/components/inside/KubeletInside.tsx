import type { PodWorkerInspection, ProbeInspection } from '../../../../protocol/index.ts';
import { useTexts } from '../../../i18n/index.ts';
import { StatusDot, type Tone } from '../../../ui/index.ts';
import { Breakable } from '../../../ui/Breakable.tsx';
import type { InsideProps } from '../descriptor.ts';
import { useInspection } from '../use-inspection.ts';
import { Rest } from './Holdings.tsx';
import { useDetails } from './useDetails.ts';

const PHASES: Readonly<Record<string, Tone>> = { Running: 'ok', Succeeded: 'done', Failed: 'bad', Pending: 'wait' };
const RESULTS: Readonly<Record<string, Tone>> = { success: 'ok', failure: 'bad' };

/** Shows the kubelet's pod workers, each with its state, cgroup and probes. */
export function KubeletInside({ actor }: InsideProps) {
  const inspection = useInspection(actor, 'kubelet');
  return (
    <>
      <Workers actor={actor} />
      <Rest value={{ ...inspection }} />
    </>
  );
}

function Workers({ actor }: { readonly actor: string }) {
  const { t } = useTexts('inside');
  const details = useDetails('kubelet', actor, '');
  if (!details) return null;
  return (
    <section className="inside__part">
      <h3 className="facts__title">{t('kubelet.pods')}</h3>
      {details.pods.length === 0 && <p className="soft">{t('kubelet.noPods')}</p>}
      {details.pods.map((worker) => (
        <Worker key={worker.uid} worker={worker} />
      ))}
    </section>
  );
}

function Worker({ worker }: { readonly worker: PodWorkerInspection }) {
  const { t } = useTexts('inside');
  const { pod, state, phase, qosClass, probes } = worker;
  return (
    <details className="inside__fold">
      <summary>
        <StatusDot tone={PHASES[phase] ?? 'wait'}>{phase}</StatusDot>{' '}
        <span className="inside__title">{pod.slice(pod.indexOf('/') + 1)}</span>
        <span className="soft">{[state, qosClass].join(' · ')}</span>
      </summary>
      <dl className="facts__list">
        <div className="inside__pair">
          <dt className="facts__label">{t('kubelet.cgroup')}</dt>
          <dd className="facts__value">
            <Breakable text={worker.cgroup} />
            <span className="facts__note">{limitsOf(worker, t)}</span>
          </dd>
        </div>
      </dl>
      {probes.length > 0 && (
        <>
          <h4 className="queue__title">{t('kubelet.probes')}</h4>
          <ul className="inside__items">
            {probes.map((probe) => (
              <ProbeLine key={`${probe.container}/${probe.type}`} probe={probe} />
            ))}
          </ul>
        </>
      )}
    </details>
  );
}

function ProbeLine({ probe }: { readonly probe: ProbeInspection }) {
  const { t } = useTexts('inside');
  const { container, type, kind, periodSeconds, result, last, inARow, onHold } = probe;
  const needed = last === 'failure' ? probe.failureThreshold : probe.successThreshold;
  const notes = [kind, t('kubelet.everySeconds', { seconds: periodSeconds })];
  // The count keeps growing after it reaches the threshold, so it's shown only until then.
  if (last !== '' && last !== result) notes.push(t('kubelet.inARow', { count: inARow, needed, result: last }));
  // Readiness starts out as a failure, before the probe has ever run.
  const isPending = type === 'readiness' && result === 'failure' && last === '';
  if (isPending) notes.push(t('kubelet.notProbed'));
  if (onHold) notes.push(t('kubelet.onHold'));
  return (
    <li className="queue__pod">
      <StatusDot tone={isPending ? 'wait' : (RESULTS[result] ?? 'wait')}>{`${container} ${type}: ${result}`}</StatusDot>
      <span className="soft">{notes.join(' · ')}</span>
    </li>
  );
}

type Texts = ReturnType<typeof useTexts<'inside'>>['t'];

function limitsOf({ cpuRequest, cpuLimit, memoryLimit }: PodWorkerInspection, t: Texts): string {
  const none = t('kubelet.none');
  const cpu = t('kubelet.cpu', { request: `${cpuRequest}m`, limit: cpuLimit > 0 ? `${cpuLimit}m` : none });
  const memory = t('kubelet.memory', { limit: memoryLimit > 0 ? `${Math.round(memoryLimit / 1_048_576)}Mi` : none });
  return `${cpu}; ${memory}`;
}
