import { UnfoldHorizontal } from 'lucide-react';
import { useContext, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { keyOf } from '../../../read-cluster/objects.ts';
import { formatNumber, useTexts } from '../../i18n/index.ts';
import { useSliderGesture } from '../../state/hooks/use-slider-gesture.ts';
import { kubectl } from '../../kit/gestures/actions.ts';
import { ColorsContext, distinctColors } from '../../kit/look/workload-colors.ts';
import { store, useLocked, voidsStorm } from '../../state/index.ts';
import { Button, Slider } from '../../ui/index.ts';
import { Controls, EmptyNamespace, SubjectSelect, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { actionsOf } from './actions.ts';
import { readHistory, type Load } from './facts.ts';
import { historyFigure } from './layout.ts';
import { workloadsOf } from './subject.ts';
import './history.css';

const MAX_OPTIONS = 200;
/** Enough for an HPA to scale down, which it delays by five minutes. */
const LOAD_EFFECT_US = 400_000_000;
const RATES = [0, 1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 30, 50, 100, 200, 500, 1_000];

/** How a workload changed: its load, its replica counts and each pod's life on a time axis. */
export function HistoryView({ room }: ViewProps) {
  const { t } = useTexts('history');
  const snapshot = useSnapshot();
  const colors = useContext(ColorsContext);
  const [isWhole, setWhole] = useState(false);
  const [isUnfolded, setUnfolded] = useState(false);
  // The view stays on its workload until it is asked for another.
  const [kept, setKept] = useState('');
  const facts = useMemo(
    () => readHistory({ ...snapshot, subjects: [...snapshot.subjects, kept] }, isWhole),
    [snapshot, kept, isWhole],
  );
  const figure = useMemo(() => {
    const zoom = { icon: UnfoldHorizontal, name: t('whole'), isPressed: isWhole, onPress: () => setWhole(!isWhole) };
    const fold = { isOpen: isUnfolded, onToggle: () => setUnfolded(!isUnfolded) };
    return facts && historyFigure(snapshot.world, facts, snapshot.period ? [] : [...actionsOf(facts), zoom], fold);
  }, [snapshot.world, snapshot.period, facts, isWhole, isUnfolded, t]);
  if (!facts || !figure)
    return (
      <EmptyNamespace text={t('empty')}>
        <Button onClick={() => kubectl('kubectl create deployment web --image=nginx --replicas=3')}>
          {t('create')}
        </Button>
      </EmptyNamespace>
    );
  const key = keyOf(facts.workload);
  if (key !== kept) setKept(key);
  const options = [...new Set([...workloadsOf(snapshot.world).slice(0, MAX_OPTIONS), facts.workload])].map((one) => {
    const { name, namespace } = one.object.metadata;
    return { value: keyOf(one), label: `${one.object.kind} ${namespace === 'default' ? '' : `${namespace}/`}${name}` };
  });
  return (
    <ColorsContext value={distinctColors(colors, facts.versions)}>
      <Controls>
        <SubjectSelect label={t('workload')} value={key} options={options} />
        {facts.load && <LoadSlider key={facts.load.service} load={facts.load} />}
      </Controls>
      <FittedPicture figure={figure} room={room} />
    </ColorsContext>
  );
}

function LoadSlider({ load: { service, stream } }: { readonly load: Load }) {
  const { t } = useTexts('history');
  const { port, path, host } = stream ?? {};
  const address = { ...(port && { port }), ...(path && path !== '/' && { path }), ...(host && { host }) };
  const { dragged, move, hold } = useSliderGesture({
    effectUs: LOAD_EFFECT_US,
    commandOf: (requestsPerSecond) => {
      const command = { type: 'traffic', service, ...address, requestsPerSecond } as const;
      return { command, code: `kubeglass.command(${JSON.stringify(command)})` };
    },
  });
  const isStorm = useStore(store().playback, voidsStorm('traffic'));
  if (useLocked() || isStorm) return null;
  const actual = stream?.requestsPerSecond ?? 0;
  const rate = dragged ?? actual;
  const rates = [...new Set([...RATES, actual, rate])].sort((a, b) => a - b);
  const text = t('load.rate', { rate: formatNumber(rate) });
  return (
    <span className="history__load">
      <Slider
        label={t('load.title')}
        value={rates.indexOf(rate)}
        min={0}
        max={rates.length - 1}
        valueText={text}
        onChange={(at) => move(rates[at]!)}
        onHold={hold}
      />
      <span aria-hidden="true">{text}</span>
    </span>
  );
}
