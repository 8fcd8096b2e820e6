import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store, useConcealed, viewUsEvery, type Target } from '../../state/index.ts';
import { Explain, State } from './Explain.tsx';
import { Gone, useIsGone } from './Gone.tsx';
import { Reach } from './Reach.tsx';
import { actorFacts } from './facts/actor.ts';
import { Breakable } from '../../ui/Breakable.tsx';
import { InsideSummary } from '../../kit/components/inside/Holdings.tsx';
import { traffic } from '../../kit/components/outside.ts';
import type { Fact, Section } from './facts/fact.ts';
import { largeClusterFacts } from './facts/large-cluster.ts';
import { objectFacts } from './facts/index.ts';
import { lazy } from '../../ui/lazy.tsx';

/** Loaded lazily, because it is rarely used and the inspector loads with the page. */
const RouterActions = lazy(() => import('./RouterActions.tsx').then((module) => module.RouterActions));
/** Loaded lazily, because most pods send no requests. */
const PodRequests = lazy(() => import('./requests/PodRequests.tsx').then((module) => module.PodRequests));
const PodStandIns = lazy(() => import('../../kit/stand-ins/PodStandIns.tsx').then((module) => module.PodStandIns));
const WorkloadStandIns = lazy(() =>
  import('../../kit/stand-ins/PodStandIns.tsx').then((module) => module.WorkloadStandIns),
);
const StaticPodNote = lazy(() => import('./StaticPodNote.tsx').then((module) => module.StaticPodNote));
const ObjectNotes = lazy(() => import('./ObjectNotes.tsx').then((module) => module.ObjectNotes));
const OpenService = lazy(() => import('../terminal/OpenService.tsx').then((module) => module.OpenService));
const TrafficInside = traffic.Inside!;

const ROUTERS = /^(ingresses|gateways|httproutes)\//;

/** The target's state, then a plain-language explanation, and then its details at the displayed time. */
export function Overview({ target }: { readonly target: Target }) {
  const { t } = useTexts('panels');
  const instruments = useStore(store().settings, (settings) => settings.instruments);
  const [isGone, isConcealed] = [useIsGone(target), useConcealed()];
  if (isGone) return <Gone objectKey={target.key} />;
  if (isConcealed) return <OutwardOverview target={target} />;
  return (
    <>
      {target.key === 'users/traffic' ? <TrafficInside actor={target.key} /> : <State target={target} />}
      {target.key.startsWith('services/') && <OpenService objectKey={target.key} />}
      {target.key.startsWith('pods/') && <StaticPodNote podKey={target.key} />}
      {target.key.startsWith('pods/') && <PodStandIns podKey={target.key} />}
      {/^(deployments|statefulsets|daemonsets)\//.test(target.key) && <WorkloadStandIns objectKey={target.key} />}
      {target.kind === 'object' && <ObjectNotes objectKey={target.key} />}
      <Reach target={target} />
      {ROUTERS.test(target.key) && <RouterActions objectKey={target.key} />}
      {target.key.startsWith('pods/') && <PodRequests pod={target.key} />}
      <Explain target={target} />
      <details className="explain__details" open={instruments}>
        <summary>{t('explain.details')}</summary>
        {target.kind === 'object' ? <ObjectOverview objectKey={target.key} /> : <ActorOverview id={target.key} />}
      </details>
    </>
  );
}

/** During a challenge: an object's fields without any conclusions, and nothing about a process's state. */
function OutwardOverview({ target }: { readonly target: Target }) {
  const { t } = useTexts('notices');
  if (target.kind === 'actor') return <p className="soft">{t(`challenge.${store().concealment.reasonFor('view')}`)}</p>;
  return (
    <>
      {target.key.startsWith('services/') && <OpenService objectKey={target.key} />}
      <ObjectOverview objectKey={target.key} />
    </>
  );
}

function ObjectOverview({ objectKey }: { readonly objectKey: string }) {
  const { world, playback } = store();
  const record = useStore(world.cell('objects', objectKey));
  const nowUs = useStore(playback, viewUsEvery(1_000_000));
  if (!record) return <FromAfar objectKey={objectKey} />;
  return <Sections sections={objectFacts(record, { world, nowUs })} />;
}

/** Shows the large-cluster summary of an object. In a small cluster, an object without a full record doesn't exist. */
function FromAfar({ objectKey }: { readonly objectKey: string }) {
  const { largeCluster } = store();
  useStore(largeCluster.changes);
  const sections = largeCluster.exists ? largeClusterFacts(largeCluster, objectKey) : undefined;
  return sections ? <Sections sections={sections} /> : <NoRecord />;
}

function ActorOverview({ id }: { readonly id: string }) {
  const record = useStore(store().world.cell('actors', id));
  if (!record) return <NoRecord />;
  return (
    <>
      <Sections sections={actorFacts(record)} />
      <section className="facts__section">
        <InsideSummary value={record.inspection} />
      </section>
    </>
  );
}

function NoRecord() {
  const { t } = useTexts('panels');
  return (
    <div className="inspector__gone">
      <p>{t('inspector.gone')}</p>
      <p className="soft">{t('inspector.goneHint')}</p>
    </div>
  );
}

function Sections({ sections }: { readonly sections: readonly Section[] }) {
  const { t } = useTexts('panels');
  return (
    <div className="facts">
      {sections.map((section) => (
        <section key={section.title} className="facts__section">
          <h3 className="facts__title">{t(`sections.${section.title}`)}</h3>
          <dl className="facts__list">
            {section.facts.map((fact, i) => (
              <FactRow key={`${fact.label}-${i}`} fact={fact} />
            ))}
          </dl>
        </section>
      ))}
    </div>
  );
}

function FactRow({ fact }: { readonly fact: Fact }) {
  const { t } = useTexts('panels');
  const { t: tFields, i18n } = useTexts('fields');
  // Only the page's own values are translated. Kubernetes values are shown unchanged.
  const ownValue = fact.field !== undefined && i18n.exists(`fields:values.${fact.value}`);
  const value = ownValue ? tFields(`values.${fact.value as 'true'}`) : fact.value;
  const select = store().selection.getState().select;
  return (
    <>
      <dt className="facts__label">
        <Breakable text={fact.field === undefined ? fact.label : tFields(`names.${fact.field}`)} />
      </dt>
      <dd className={`facts__value facts__value--${fact.tone ?? 'plain'}`}>
        {fact.link === undefined ? (
          <Breakable text={value} />
        ) : (
          <button
            type="button"
            className="link"
            aria-label={t('inspector.open', { name: fact.value })}
            onClick={() => select({ kind: 'object', key: fact.link! })}
          >
            {fact.value}
          </button>
        )}
        {fact.note !== undefined && <span className="facts__note">{fact.note}</span>}
      </dd>
    </>
  );
}
