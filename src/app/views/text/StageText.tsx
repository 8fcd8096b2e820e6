import { useEffect, useReducer } from 'react';
import { useStore } from 'zustand';
import { groupBy } from '../../../protocol/collections.ts';
import { nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { useTexts } from '../../i18n/index.ts';
import type { NodeFailureCause } from '../../../read-cluster/node-failure.ts';
import { outagesOf, type Outage } from '../../../read-cluster/outage.ts';
import { explain } from '../../kit/gestures/actions.ts';
import { listedPods, navigate, store, viewUs, type Target } from '../../state/index.ts';
import { useIsLoading } from '../../state/hooks/use-loading.ts';
import { Button, StatusDot } from '../../ui/index.ts';
import { TEXT_REFRESH_MS } from '../drawing/snapshot.ts';
import { ViewSelect } from '../ViewSelect.tsx';
import { causeOf, componentState, nodeState, podState } from './actual-state.ts';
import { DrawnViewText } from './DrawnViewText.tsx';
import { LargeClusterText } from './LargeClusterText.tsx';
import './text.css';
import { NamespaceSelect } from '../../kit/components/NamespaceSelect.tsx';

const MAX_PODS = 100;

/** The stage's current view as headings and lists, for screen readers and large type. */
export function StageText({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('textView');
  const { view, world } = store();
  const namespace = useStore(world.filter.state);
  const isLoading = useIsLoading(store());
  const name = useStore(view, (state) => state.name);
  return (
    <section id="stage" className="stage-text" aria-label={t('title')} tabIndex={-1}>
      <header>
        <h2>{t('title')}</h2>
        <ViewSelect value={name} onChange={(next) => navigate({ view: next, subject: view.getState().subject })} />
        <NamespaceSelect />
        <Button onClick={onClose}>{t('close')}</Button>
      </header>
      {!isLoading &&
        (name === 'cluster' ? <ClusterText /> : <DrawnViewText key={`${name} ${namespace}`} name={name} />)}
    </section>
  );
}

function ClusterText() {
  const { t } = useTexts('textView');
  const [, refresh] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const timer = setInterval(refresh, TEXT_REFRESH_MS);
    return () => clearInterval(timer);
  }, []);
  const { world, largeCluster, playback } = store();
  // The renew deadline only affects countdowns, which aren't shown.
  const outages = outagesOf(world, viewUs(playback.getState()), { renewDeadlineUs: 0 });
  const controlPlane = [...world.machinesByRole.keys('control-plane'), ...world.machinesByRole.keys('etcd')];
  const unscheduled = listedPods(world.podsByNode.keys(''), world);
  const listed = largeCluster.exists ? [] : world.machinesByRole.keys('worker');
  const zones = groupBy(listed, (name) => world.get('machines', name)?.zone ?? '');
  return (
    <>
      {controlPlane.map((name) => (
        <Machine key={name} name={name} level="h3" outages={outages} />
      ))}
      {largeCluster.exists && <LargeClusterText />}
      {[...zones].map(([zone, names]) => (
        <section key={zone} aria-label={zone}>
          <h3>{zone}</h3>
          {names.map((name) => (
            <Machine key={name} name={name} level="h4" outages={outages} />
          ))}
        </section>
      ))}
      {unscheduled.length > 0 && <h3>{t('unscheduled')}</h3>}
      <Pods title={t('unscheduled')} keys={unscheduled} />
    </>
  );
}

interface MachineProps {
  readonly name: string;
  readonly level: 'h3' | 'h4';
  readonly outages: readonly Outage[];
}

function Machine({ name, level: Heading, outages }: MachineProps) {
  const { t } = useTexts('textView');
  const { world } = store();
  const node = world.object(`nodes/${name}`);
  const view = nodeHealthOf(node);
  const cause = causeOf(world, name);
  const status = [
    cause === undefined && node && view.status,
    view.cordoned && t('cordoned'),
    ...view.pressures,
    ...view.taints.map(({ key, effects }) => `${key}:${effects}`),
  ];
  return (
    <article>
      <Heading>
        <Name target={{ kind: 'object', key: `nodes/${name}` }} name={name} />{' '}
        <Actual text={nodeState(t, cause, node)} />{' '}
        <span className={`tone--${view.tone}`}>{status.filter(Boolean).join(', ')}</span>
      </Heading>
      <ul className="stage-text__processes" aria-label={t('processes', { name })}>
        {world.actorsByMachine.keys(name).map((id) => {
          const actor = world.get('actors', id);
          return (
            <li key={id}>
              <Name target={{ kind: 'actor', key: id }} name={id.slice(id.indexOf('/') + 1)} />{' '}
              <Actual text={actor && componentState(t, cause, actor, outages)} />
            </li>
          );
        })}
      </ul>
      <Pods title={t('pods', { name })} keys={listedPods(world.podsByNode.keys(name), world)} cause={cause} />
    </article>
  );
}

interface PodsProps {
  readonly title: string;
  readonly keys: readonly string[];
  /** What is wrong with their node. */
  readonly cause?: NodeFailureCause | undefined;
}

function Pods({ title, keys, cause }: PodsProps) {
  const { t } = useTexts('textView');
  const { t: tStage } = useTexts('stage');
  if (keys.length === 0) return null;
  return (
    <ul aria-label={title}>
      {keys.slice(0, MAX_PODS).map((key) => {
        const record = store().world.object(key);
        if (!record) return null;
        const { name, tone, status, restarts } = podStatusOf(record);
        const { namespace } = splitObjectKey(key);
        const actual = podState(t, cause, record);
        return (
          <li key={key}>
            <Name target={{ kind: 'object', key }} name={name} />{' '}
            {actual === undefined ? <StatusDot tone={tone}>{status}</StatusDot> : <Actual text={actual} />}
            {restarts > 0 && ` · ${tStage('pod.restarts', { count: restarts })}`}
            {namespace !== 'default' && ` · ${namespace}`}
          </li>
        );
      })}
      {keys.length > MAX_PODS && <li>{tStage('fleet.more', { count: keys.length - MAX_PODS })}</li>}
    </ul>
  );
}

const Actual = ({ text }: { readonly text: string | undefined }) =>
  text !== undefined && <span className="stage-text__actual tone--bad">{text}</span>;

function Name({ target, name }: { readonly target: Target; readonly name: string }) {
  return (
    <button className="link mono" onClick={() => explain(target)}>
      {name}
    </button>
  );
}
