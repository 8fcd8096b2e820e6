import { useContext, useMemo, useState } from 'react';
import { GPU } from '../../../read-cluster/nodes.ts';
import { keyOf, objectsOf } from '../../../read-cluster/objects.ts';
import { templateOwnerOf } from '../../../read-cluster/owners.ts';
import { useTexts } from '../../i18n/index.ts';
import { kubectl } from '../../kit/gestures/actions.ts';
import { ColorsContext, withoutShades } from '../../kit/look/workload-colors.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { mayChange, navigate, store } from '../../state/index.ts';
import { Button, Select, Slider } from '../../ui/index.ts';
import { Controls, EmptyView, SubjectSelect, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot, type Snapshot } from '../drawing/snapshot.ts';
import { candidateOf, candidatesOf } from './candidate.ts';
import { readCapacity, type Capacity, type Choices, type Subject } from './facts.ts';
import { largeClusterFigure } from './large-cluster.ts';
import { capacityFigure } from './layout.ts';
import { canResizeInPlace, inPlaceCommand, resizeCommand } from './resize.ts';
import { allocatableOf, amountText, requestOf, resources, stepOf, type Resource } from './resources.ts';
import './capacity.css';

const MAX_OPTIONS = 100;

/** Why this node, or why none: nodes as bins, and pods as large as their requests. */
export function CapacityView({ room }: ViewProps) {
  const { t } = useTexts('capacity');
  const snapshot = useSnapshot();
  const colors = useContext(ColorsContext);
  const { world, largeCluster } = snapshot;
  const [chosen, setChosen] = useState<Choices & { readonly of?: string | undefined }>({});
  const pod = candidateOf(snapshot)?.pod;
  const key = pod && keyOf(pod);
  // A trial belongs to one pod.
  const trial = chosen.of === key ? chosen.trial : undefined;
  const facts = useMemo(
    () => readCapacity(snapshot, { resource: chosen.resource, trial }),
    [snapshot, chosen.resource, trial],
  );
  const { resource, subject } = facts;
  const figure = useMemo(() => {
    if (largeCluster.exists) return largeClusterFigure(largeCluster, facts.resource === 'memory' ? 'memory' : 'cpu');
    return facts.bins.length > 0 ? capacityFigure(world, facts) : undefined;
  }, [world, largeCluster, facts]);
  if (!figure) return <EmptyView text={t('noNodes')} />;
  const hasGpus = resource === GPU || objectsOf(world, 'nodes').some((node) => allocatableOf(node, GPU) > 0);
  const options = resources
    .filter((one) => one !== GPU || (hasGpus && !largeCluster.exists))
    .map((value) => ({ value, label: t(`resource.${value === GPU ? 'gpu' : value}`) }));
  return (
    <ColorsContext value={withoutShades(colors)}>
      <Controls>
        <Select
          label={t('resourceLabel')}
          value={resource}
          options={options}
          onChange={(next) => setChosen({ resource: next as Resource })}
        />
        {!largeCluster.exists && subject && (
          <Resize
            snapshot={snapshot}
            facts={facts}
            subject={subject}
            onTry={(amount) => setChosen({ resource, trial: amount, of: key })}
          />
        )}
        {!largeCluster.exists && !subject && (
          <Button onClick={() => kubectl('kubectl create deployment report --image=nginx')}>{t('create')}</Button>
        )}
      </Controls>
      <FittedPicture figure={figure} room={room} />
    </ColorsContext>
  );
}

interface ResizeProps {
  readonly snapshot: Snapshot;
  readonly facts: Capacity;
  readonly subject: Subject;
  /** With undefined, returns to the pod's real request. */
  readonly onTry: (amount: number | undefined) => void;
}

/** Enough for the old pod to terminate and its replacement to start. */
const RESIZE_EFFECT_US = 60_000_000;
/** Enough for the kubelet to report the result. */
const IN_PLACE_EFFECT_US = 5_000_000;

/** Chooses a pod, and tries another request for it before anything in the cluster changes. */
function Resize({ snapshot, facts: { resource, bins }, subject, onTry }: ResizeProps) {
  const { pod, request, isTrial } = subject;
  const { t } = useTexts('capacity');
  const step = stepOf(resource);
  const real = requestOf(pod, resource);
  const largest = Math.max(step, ...bins.map(({ allocatable }) => allocatable));
  // A huge request stays at the slider's end, or the sizes that fit would be too close together to choose.
  const max = Math.ceil(Math.min(Math.max(real, 1.25 * largest), 4 * largest) / step) * step;
  const pods = [...new Set([pod, ...candidatesOf(snapshot.world).slice(0, MAX_OPTIONS)])];
  const options = pods.map((one) => ({ value: keyOf(one), label: shortPodName(one.object.metadata.name ?? '') }));
  const command = isTrial ? resizeCommand(pod, resource, request) : undefined;
  const inPlace = isTrial && canResizeInPlace(pod, resource) ? inPlaceCommand(pod, resource, request) : undefined;
  const applyInPlace = (): void => {
    store().session.advise({ type: 'rush', forUs: IN_PLACE_EFFECT_US });
    void store().actAndNotify(inPlace!, inPlace!.line);
    navigate({ subject: keyOf(pod) });
    onTry(undefined);
  };
  const apply = (): void => {
    const subject = templateOwnerOf(store().world, pod)?.key ?? keyOf(pod);
    store().session.advise({ type: 'rush', forUs: RESIZE_EFFECT_US });
    void store().actAndNotify(command!, command!.line);
    // Follow the replacement.
    navigate({ subject });
    onTry(undefined);
  };
  const select = <SubjectSelect label={t('pod')} value={keyOf(pod)} options={options} />;
  if (!mayChange(keyOf(pod))) return select;
  return (
    <>
      {select}
      <Slider
        className="capacity__slider"
        label={t('request')}
        value={Math.min(request, max)}
        min={0}
        max={max}
        step={step}
        valueText={amountText(request, resource)}
        onChange={(amount) => onTry(amount === real ? undefined : amount)}
      />
      <Button
        look={command ? 'primary' : 'plain'}
        disabled={!command}
        title={command?.line ?? t(isTrial ? 'immutable' : 'slide')}
        onClick={apply}
      >
        {t('apply')}
      </Button>
      {canResizeInPlace(pod, resource) && (
        <Button
          className="capacity__in-place"
          disabled={!inPlace}
          title={inPlace?.line ?? t('slide')}
          onClick={applyInPlace}
        >
          {t('applyInPlace')}
        </Button>
      )}
    </>
  );
}
