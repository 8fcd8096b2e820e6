import { useState } from 'react';
import type { QueuedPodInspection, SchedulingDecision } from '../../../../protocol/index.ts';
import { formatVirtual, useTexts } from '../../../i18n/index.ts';
import { Dialog } from '../../../ui/Dialog.tsx';
import { Button, Select, StatusDot, type Tone } from '../../../ui/index.ts';
import { Breakable } from '../../../ui/Breakable.tsx';
import type { InsideProps } from '../descriptor.ts';
import { OpenView } from '../OpenView.tsx';
import { DecisionMatrix, DecisionSummary } from './DecisionMatrix.tsx';
import { useInspection } from '../use-inspection.ts';
import { Rest } from './Holdings.tsx';
import { useDetails } from './useDetails.ts';

const QUEUES = ['active', 'backoff', 'unschedulable'] as const;
const MOST_QUEUED = 30;
const TONES: Readonly<Record<SchedulingDecision['outcome'], Tone>> = {
  assumed: 'wait',
  bound: 'ok',
  unschedulable: 'bad',
  error: 'bad',
};

/** Shows the scheduler's recent decisions and the pods in the scheduling queues. */
export function SchedulerInside({ actor }: InsideProps) {
  const inspection = useInspection(actor, 'kube-scheduler');
  return (
    <>
      <Queues actor={actor} />
      {inspection && <Rest value={inspection} />}
    </>
  );
}

function Queues({ actor }: { readonly actor: string }) {
  const { t } = useTexts('inside');
  const details = useDetails('kube-scheduler', actor, '');
  const [chosen, setChosen] = useState<number>();
  const [large, setLarge] = useState(false);
  if (!details) return null;
  const decision = details.decisions.find(({ id }) => id === chosen) ?? details.decisions[0];
  return (
    <>
      <section className="inside__part">
        <h3 className="facts__title">{t('scheduler.decisions')}</h3>
        {decision ? (
          <>
            <DecisionChoice
              decisions={details.decisions}
              value={decision}
              onChange={(id) => setChosen(id === details.decisions[0]?.id ? undefined : id)}
            />
            <DecisionSummary decision={decision} />
            <div className="inside__buttons">
              <OpenView name="capacity" subject={`pods/${decision.pod}`} />
              {decision.nodes.length > 0 && <Button onClick={() => setLarge(true)}>{t('scheduler.open')}</Button>}
            </div>
            <Dialog
              open={large}
              onClose={() => setLarge(false)}
              title={t('scheduler.matrix', { pod: decision.pod })}
              wide
            >
              <DecisionMatrix decision={decision} />
              <div className="dialog__buttons">
                <Button onClick={() => setLarge(false)}>{t('scheduler.close')}</Button>
              </div>
            </Dialog>
          </>
        ) : (
          <p className="soft">{t('scheduler.noDecision')}</p>
        )}
      </section>
      <section className="inside__part">
        <h3 className="facts__title">{t('scheduler.queue')}</h3>
        {QUEUES.every((queue) => details[queue].length === 0) && <p className="soft">{t('scheduler.emptyQueue')}</p>}
        {QUEUES.map(
          (queue) =>
            details[queue].length > 0 && <Queue key={queue} title={t(`scheduler.${queue}`)} pods={details[queue]} />,
        )}
      </section>
    </>
  );
}

/** A dropdown of the scheduler's recent decisions. */
function DecisionChoice({
  decisions,
  value,
  onChange,
}: {
  readonly decisions: readonly SchedulingDecision[];
  readonly value: SchedulingDecision;
  readonly onChange: (id: number) => void;
}) {
  const { t } = useTexts('inside');
  const options = decisions.map(({ id, pod, outcome, chosen, atUs }) => ({
    value: String(id),
    label: `${formatVirtual(atUs)} ${pod.slice(pod.indexOf('/') + 1)} → ${chosen || t(`outcome.${outcome}`)}`,
  }));
  return (
    <div className="decision__choice">
      <Select
        label={t('scheduler.choose')}
        value={String(value.id)}
        options={options}
        onChange={(id) => onChange(Number(id))}
      />
      <StatusDot tone={TONES[value.outcome]}>{t(`outcome.${value.outcome}`)}</StatusDot>
    </div>
  );
}

function Queue({ title, pods }: { readonly title: string; readonly pods: readonly QueuedPodInspection[] }) {
  const { t } = useTexts('inside');
  return (
    <div className="queue">
      <h4 className="queue__title">
        {title} <span className="soft">{pods.length}</span>
      </h4>
      <ol className="inside__items">
        {pods.slice(0, MOST_QUEUED).map((queued) => (
          <li key={queued.pod} className="queue__pod">
            <Breakable text={queued.pod} />
            <span className="soft">{notesOn(queued, t).join(' · ')}</span>
          </li>
        ))}
      </ol>
      {pods.length > MOST_QUEUED && <p className="soft">… {pods.length - MOST_QUEUED}</p>}
    </div>
  );
}

type Texts = ReturnType<typeof useTexts<'inside'>>['t'];

function notesOn({ attempts, backoffEndsUs, gatedBy, unschedulablePlugins }: QueuedPodInspection, t: Texts): string[] {
  const notes = [t('scheduler.attempts', { count: attempts })];
  if (backoffEndsUs > 0) notes.push(t('scheduler.backoffUntil', { time: formatVirtual(backoffEndsUs) }));
  if (gatedBy !== '') notes.push(t('scheduler.gatedBy', { name: gatedBy }));
  return [...notes, ...unschedulablePlugins];
}
