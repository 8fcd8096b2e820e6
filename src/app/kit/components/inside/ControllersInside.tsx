import { useState } from 'react';
import type { ControllerInspection, KubeControllerManagerInspection, SyncRecord } from '../../../../protocol/index.ts';
import { formatVirtual, useTexts } from '../../../i18n/index.ts';
import { store, useLocked } from '../../../state/index.ts';
import { Button } from '../../../ui/index.ts';
import { Breakable } from '../../../ui/Breakable.tsx';
import type { InsideProps } from '../descriptor.ts';
import { DesiredActual } from './DesiredActual.tsx';
import { useInspection } from '../use-inspection.ts';
import { Rest } from './Holdings.tsx';

/** Shows each controller's work queue, current item, last action, and desired and actual state. */
export function ControllersInside({ actor }: InsideProps) {
  const inspection = useInspection(actor, 'kube-controller-manager');
  if (!inspection) return null;
  const { controllers, disabled, ...rest } = inspection;
  return (
    <>
      <Controllers actor={actor} controllers={controllers} disabled={disabled} />
      <Rest value={rest} />
    </>
  );
}

function Controllers({
  actor,
  controllers,
  disabled,
}: Pick<KubeControllerManagerInspection, 'controllers' | 'disabled'> & { readonly actor: string }) {
  const { t } = useTexts('inside');
  const isLocked = useLocked();
  const [all, setAll] = useState(false);
  const shown = controllers.filter(({ syncs, queued, delayed }) => all || syncs + queued + delayed > 0);
  const setFlag = (off: readonly string[]): void => {
    const flag = ['*', ...off.map((name) => `-${name}`)].join(',');
    void store().actAndNotify(
      { type: 'fault', fault: 'set-controllers', target: actor, controllers: flag },
      `set-controllers ${actor} --controllers=${flag}`,
    );
  };
  return (
    <section className="inside__part">
      {disabled.length > 0 && (
        <ul className="inside__off" aria-label={t('controllers.off')}>
          {disabled.map((name) => (
            <li key={name}>
              <span className="inside__title">{name}</span> <span className="soft">{t('controllers.off')}</span>
              {!isLocked && (
                <Button onClick={() => setFlag(disabled.filter((other) => other !== name))}>
                  {t('controllers.start')}
                </Button>
              )}
            </li>
          ))}
        </ul>
      )}
      <Button onClick={() => setAll(!all)} aria-pressed={all}>
        {all ? t('controllers.filter') : `${t('controllers.all')} (${controllers.length})`}
      </Button>
      {shown.map((controller) => (
        <Controller
          key={controller.name}
          controller={controller}
          onStop={isLocked ? undefined : () => setFlag([...disabled, controller.name])}
        />
      ))}
    </section>
  );
}

function Controller({
  controller,
  onStop,
}: {
  readonly controller: ControllerInspection;
  readonly onStop: (() => void) | undefined;
}) {
  const { t } = useTexts('inside');
  const { name, queued, delayed, active, syncs, last } = controller;
  const state = [
    queued > 0 && t('controllers.queued', { count: queued }),
    delayed > 0 && t('controllers.delayed', { count: delayed }),
    t('controllers.syncs', { count: syncs }),
  ];
  return (
    <details className="inside__fold">
      <summary>
        <span className="inside__title">{name}</span>
        <span className="soft">{state.filter(Boolean).join(' · ')}</span>
      </summary>
      {active.length > 0 && (
        <>
          <h4 className="queue__title">{t('controllers.working')}</h4>
          <p className="inside__keys">{active.join(', ')}</p>
        </>
      )}
      <DesiredActual controller={name} />
      <h4 className="queue__title">{t('controllers.last')}</h4>
      {last.length === 0 ? <p className="soft">{t('controllers.idle')}</p> : <Syncs syncs={last} />}
      {onStop && <p className="soft">{t('controllers.stopHint')}</p>}
      {onStop && <Button onClick={onStop}>{t('controllers.stop')}</Button>}
    </details>
  );
}

function Syncs({ syncs }: { readonly syncs: readonly SyncRecord[] }) {
  const { t } = useTexts('inside');
  return (
    <ol className="syncs">
      {[...syncs].reverse().map(({ key, atUs, what, error }, i) => (
        <li key={`${syncs.length - i}`} className={error ? 'tone--bad' : ''}>
          <time>{formatVirtual(atUs)}</time> <Breakable text={key} />{' '}
          <span className="soft">
            {error && `✕ ${t('controllers.failed')} `}
            {what || (error ? '' : t('controllers.nothing'))}
          </span>
        </li>
      ))}
    </ol>
  );
}
