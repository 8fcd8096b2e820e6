import { useStore } from 'zustand';
import { formatSpan, useTexts } from '../../i18n/index.ts';
import { store, isPast } from '../../state/index.ts';
import { fault } from '../../kit/gestures/actions.ts';
import { requestOutcomesOf, sumOf } from '../../kit/traffic/request-outcomes.ts';
import { Marks } from '../../kit/traffic/Strip.tsx';
import { watchFrom } from '../../kit/failures/watch-from.ts';
import { useFirstNodeFailure } from '../../kit/failures/useNodeFailure.ts';
import { Button, Icon, IconButton, useKeyBindings } from '../../ui/index.ts';
import type { ComparisonResult } from './comparison-result.ts';
import { usePlatforms, type Box, type Platforms, type Standing } from './usePlatforms.ts';
import { type StagePart } from '../../../protocol/teaching/stage-names.ts';
import './platforms.css';

/** The number of two-second bars, and the chart's width before it is scaled to its card. */
const MARKS = 60;
const WIDTH = 420;
/** How many of the newest bars the current failure rate is based on. */
const RECENT = 2;

/** Compares how Docker Compose, a deploy script and Kubernetes handle the same machine failure for the same app. */
export function PlatformComparison({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('timeline');
  const platforms = usePlatforms(MARKS);
  useKeyBindings('page', { Escape: onClose });
  return (
    <section id="stage" tabIndex={-1} className="ways" aria-label={t('ways.title')}>
      {typeof platforms === 'string' ? (
        <div className="ways__unavailable">
          <h2>{t('ways.unavailable.title')}</h2>
          <p role="status">{t(`ways.unavailable.${platforms}`)}</p>
          <Button onClick={onClose}>{t('ways.close')}</Button>
        </div>
      ) : (
        <Comparison {...platforms} onClose={onClose} />
      )}
    </section>
  );
}

function Comparison({ onClose, ...platforms }: Platforms & { readonly onClose: () => void }) {
  const { t } = useTexts('timeline');
  const { machine, diedUs, state, rate, compose, script, kubernetes } = platforms;
  const failure = useFirstNodeFailure();
  const past = useStore(store().playback, isPast);
  const recoveryPhase = failure?.recoveryPhase ?? 'well';
  const values = {
    node: failure?.node ?? machine,
    grace: formatSpan(failure?.graceUs ?? 0),
    toleration: formatSpan(failure?.tolerationUs ?? 0),
  };
  return (
    <>
      <header className="ways__head">
        <h2>{t('ways.title')}</h2>
        {state === 'well' ? (
          <Button look="primary" onClick={() => fault('power-off', machine)}>
            <Icon name="power" />
            {t('ways.pull', { node: machine })}
          </Button>
        ) : (
          <p>{t('ways.pulled')}</p>
        )}
        {diedUs !== undefined && !past && (
          <Button onClick={() => watchFrom(diedUs)}>
            <Icon name="play" />
            {t('ways.watch')}
          </Button>
        )}
        <IconButton label={t('ways.close')} className="ways__close" onClick={onClose}>
          <Icon name="close" />
        </IconButton>
      </header>
      <div className="ways__cards">
        <Way
          part="platform/compose"
          name={t('ways.compose.name')}
          how={t('ways.compose.how')}
          knows={t(`ways.compose.${state}.knows`)}
          acts={t(`ways.compose.${state}.acts`)}
          rate={rate}
          {...compose}
        />
        <Way
          part="platform/script"
          name={t('ways.script.name')}
          how={t('ways.script.how')}
          knows={t(`ways.script.${state}.knows`)}
          acts={t(`ways.script.${state}.acts`, { node: machine })}
          rate={rate}
          {...script}
        />
        <Way
          part="platform/kubernetes"
          name={t('ways.kubernetes.name')}
          how={t('ways.kubernetes.how')}
          knows={t(`ways.kubernetes.${recoveryPhase}.knows`, values)}
          acts={t(`ways.kubernetes.${recoveryPhase}.acts`, values)}
          rate={rate}
          {...kubernetes}
        />
      </div>
      <details className="ways__honest">
        <summary>{t('ways.honest')}</summary>
        {t('ways.leftOut')}
      </details>
    </>
  );
}

interface WayProps extends Standing {
  readonly part: StagePart;
  readonly name: string;
  readonly how: string;
  readonly knows: string;
  readonly acts: string;
  readonly rate: number;
}

function Way({ part, name, how, knows, acts, rate, boxes, marks, lost }: WayProps) {
  const { t } = useTexts('timeline');
  const { t: tStage } = useTexts('stage');
  const outcomes = requestOutcomesOf(shareOf(marks));
  const isHealthy = outcomes === 'healthy' || outcomes === 'quiet';
  return (
    <article className="card way" aria-label={name} data-part={part}>
      <h3>{name}</h3>
      <p className="way__how">{how}</p>
      <ul className="way__machines">
        {boxes.map((box) => (
          <Machine key={box.name} box={box} />
        ))}
      </ul>
      <div className="way__strip">
        <Marks marks={marks} width={WIDTH} at={-1} />
      </div>
      <p className={`way__lost ${lost > 0 ? 'way__trouble' : ''}`}>
        {t('ways.lost', { count: lost, number: lost.toLocaleString('en-US') })}
      </p>
      <dl>
        <div>
          <dt>{t('ways.knows')}</dt>
          <dd>{knows}</dd>
        </div>
        <div>
          <dt>{t('ways.acts')}</dt>
          <dd>{acts}</dd>
        </div>
        <div>
          <dt>{t('ways.users')}</dt>
          <dd className={isHealthy ? '' : 'way__trouble'}>{tStage(`traffic.${outcomes}`, { count: rate })}</dd>
        </div>
      </dl>
    </article>
  );
}

function Machine({ box: { name, dark, holds } }: { readonly box: Box }) {
  const { t } = useTexts('stage');
  return (
    <li className={`way__machine ${dark ? 'way__machine--dark' : ''}`}>
      <b className="mono">{name}</b>
      {dark && <span className="visually-hidden">{t('failure.cause.off')}</span>}
      {holds.map((program, index) => (
        <span key={index} className="tag tone--ok way__program">
          {program}
        </span>
      ))}
    </li>
  );
}

/** The share of recent requests that failed. Undefined if there were none. */
function shareOf(marks: readonly ComparisonResult[]): number | undefined {
  const [answered, failed] = sumOf(marks.slice(-RECENT));
  return answered + failed === 0 ? undefined : failed / (answered + failed);
}
