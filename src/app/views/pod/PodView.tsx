import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { keyOf } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { fault, kubectl } from '../../kit/gestures/actions.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { useAppStore, useLocked } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';
import { Controls, EmptyNamespace, EmptyView, SubjectSelect, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { readPod, type PodFacts } from './facts.ts';
import { podFigure } from './layout.ts';
import { shownPods } from './subject.ts';

const MAX_OPTIONS = 200;

/** What happens inside a pod: its containers and volumes, and their probes, restarts and memory over time. */
export function PodView({ room }: ViewProps) {
  const { t } = useTexts('podView');
  const store = useAppStore();
  const snapshot = useSnapshot();
  const [kept, setKept] = useState('');
  const [container, setContainer] = useState<string>();
  const facts = useMemo(() => readPod(snapshot, { kept, container }), [snapshot, kept, container]);
  const figure = useMemo(() => facts && podFigure(snapshot.world, facts, setContainer), [snapshot.world, facts]);
  const asked = useStore(store.view, ({ subject }) => (subject?.startsWith('pods/') ? subject : kept));
  useEffect(() => {
    store.requestDetails('pod view', asked === '' ? [] : [asked]);
    return () => store.requestDetails('pod view', []);
  }, [store, asked]);
  if (!facts || !figure)
    return snapshot.largeCluster.exists ? (
      <EmptyView text={t('pickOne')}>
        <Button onClick={() => store.navigate({ view: 'cluster' })}>{t('toCluster')}</Button>
      </EmptyView>
    ) : (
      <EmptyNamespace text={t('empty')}>
        <Button onClick={() => kubectl('kubectl run web --image=nginx')}>{t('create')}</Button>
      </EmptyNamespace>
    );
  const key = keyOf(facts.pod);
  if (key !== kept) setKept(key);
  const options = [...new Set([...shownPods(snapshot.world).slice(0, MAX_OPTIONS), facts.pod])].map((pod) => {
    const { name = '', namespace } = pod.object.metadata;
    return { value: keyOf(pod), label: `${namespace === 'default' ? '' : `${namespace}/`}${shortPodName(name)}` };
  });
  return (
    <>
      <Controls>
        <SubjectSelect label={t('pod')} value={key} options={options} />
        <Faults facts={facts} />
      </Controls>
      <FittedPicture figure={figure} room={room} />
    </>
  );
}

function Faults({ facts: { pod, focus } }: { readonly facts: PodFacts }) {
  const { t } = useTexts('podView');
  if (useLocked()) return null;
  const { name } = focus.spec;
  const target = `${keyOf(pod).slice('pods/'.length)}/${name}`;
  const state = focus.phase?.state;
  return (['hang', 'crash'] as const).map((verb) => (
    <Button
      key={verb}
      title={t(`${verb}Hint`, { name })}
      disabled={state !== 'running' && (verb === 'hang' || state !== 'hanging')}
      onClick={() => fault(`${verb}-container`, target)}
    >
      {t(verb)}
    </Button>
  ));
}
