// What each live preset asks the user to try: an invitation, and perhaps a second step.
import { inspectionOf, shopTraffic, type ActionRecord, type LivePresetId } from '../../../../protocol/index.ts';
import { translate, type Language } from '../../../i18n/index.ts';
import { nodesIn, stepOf } from '../../../kit/steps/names.ts';
import { kubectl, strikeAll } from '../../../kit/gestures/actions.ts';
import { store } from '../../../state/index.ts';
import type { Action } from '../../document/model.ts';
import { DEMO_NODE } from '../usePullableNode.ts';
import { sendToShop } from './shop.ts';

const ZONE = 'zone-b';
/** More than the first two nodes' pods can serve at the autoscaler's target, but not enough to overload three pods. */
const CLOUD_RATE = 300;
const CLOUD_NODES = 2;
const TRAINER = 'deployments/default/trainer';
const GPUS = 4;

const TRAINER_MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata: {name: trainer, namespace: default}
spec:
  selector:
    matchLabels: {app: trainer}
  template:
    metadata:
      labels: {app: trainer}
    spec:
      tolerations:
      - {key: nvidia.com/gpu, operator: Exists, effect: NoSchedule}
      containers:
      - name: trainer
        image: busybox:1.37
        command: [sleep, infinity]
        resources:
          limits: {nvidia.com/gpu: 1}
`;

type Step = (actions: readonly ActionRecord[], language: Language) => Action | false;

const loseNode: Step = (actions, language) => {
  const label = translate('next', language)('powerOff', { node: DEMO_NODE });
  return actions.length === 0 && { label, icon: 'power', run: () => strikeAll('power-off', [DEMO_NODE]) };
};

const loseZone: Step = (actions, language) => {
  const { world } = store();
  const isUp = (name: string): boolean => world.get('machines', name)!.powered;
  const nodes = world.machinesByRole.keys('worker').filter((name) => world.get('machines', name)!.zone === ZONE);
  const isDone = actions.some(({ kind, count }) => kind === 'node-failure' && count > 1);
  const label = translate('next', language)('live-zones.first', { zone: ZONE });
  return !isDone && nodes.length > 0 && nodes.every(isUp) && { label, run: () => strikeAll('power-off', nodes) };
};

const isEtcd = ({ subjects }: ActionRecord): boolean => subjects.some((key) => /^(nodes\/)?etcd-\d/.test(key));

/** The first to go is the leader, so that there is an election to watch. */
const loseEtcd: Step = (actions, language) => {
  const { world } = store();
  const members = world.machinesByRole.keys('etcd');
  const up = members.filter((name) => world.get('machines', name)!.powered);
  const faults = actions.filter(isEtcd).length;
  const leader = up.find((name) => inspectionOf(world.get('actors', `${name}/etcd`), 'etcd')?.raft?.role === 'leader');
  if (faults > 1 || up.length + faults !== members.length || leader === undefined) return false;
  const label = translate('next', language)(faults === 0 ? 'live-ha.first' : 'live-ha.second');
  return { label, run: () => strikeAll('power-off', [leader]) };
};

const changeLoad: Step = (actions, language) => {
  const t = translate('next', language);
  const rates = actions.filter(({ kind }) => kind === 'load').map(({ params }) => Number(params['to']));
  const [hasGrown, rate] = [store().world.machinesByRole.count('worker') > CLOUD_NODES, shopTraffic.requestsPerSecond];
  if (!store().world.object('services/default/shop')) return false;
  if (!rates.some((one) => one >= CLOUD_RATE) && !hasGrown)
    return { label: t('live-cloud.first', { rate: CLOUD_RATE }), run: () => sendToShop(CLOUD_RATE) };
  const isOver = hasGrown && actions.every(({ result }) => result);
  return isOver && rates.at(-1)! > rate && { label: t('live-cloud.second'), run: () => sendToShop(rate) };
};

const useGpus: Step = (actions, language) => {
  const t = translate('next', language);
  const done = actions.filter(({ subjects }) => subjects.includes(TRAINER)).length;
  const start = (): void =>
    void store().actAndNotify({ type: 'apply', manifest: TRAINER_MANIFEST }, 'kubectl apply -f trainer.yaml');
  if (done === 0) return { label: t('live-gpu.first'), run: start };
  const replicas = store().world.object(TRAINER)?.object['spec'].replicas;
  const count = replicas > GPUS ? GPUS : GPUS + 1;
  const run = (): void => kubectl(`kubectl scale deployment/trainer --replicas=${count} -n default`);
  return (replicas > GPUS || (replicas === 1 && done === 1)) && { label: t('live-gpu.second', { count }), run };
};

const steps: Readonly<Record<LivePresetId, Step>> = {
  'live-tiers': loseNode,
  'live-zones': loseZone,
  'live-ha': loseEtcd,
  'live-cloud': changeLoad,
  'live-gpu': useGpus,
};

/** The step of a preset's invitation that follows the user's `actions`, or false if none is left or possible. */
export const invitationOf = (preset: LivePresetId, actions: readonly ActionRecord[], language: Language) =>
  steps[preset](actions, language);

const isLowered = ({ kind, params, result }: ActionRecord): boolean =>
  kind === 'load' && params['to'] === shopTraffic.requestsPerSecond && result?.outcome === 'done';

/** The answer to a preset's question, if the user has only followed its invitation, and that went as described. */
export function answerOf(preset: LivePresetId, actions: readonly ActionRecord[], language: Language): string | false {
  const t = translate('next', language);
  const [action, second] = actions;
  const { machinesByRole } = store().world;
  if (preset === 'live-cloud' && actions.length === 2 && stepOf(action!, 'registered') && isLowered(second!))
    return t(machinesByRole.count('worker') > CLOUD_NODES ? 'live-cloud.waiting' : 'live-cloud.shrunk');
  if (actions.length !== 1 || action?.result?.outcome !== 'done') return false;
  if (preset === 'live-ha')
    return action.kind === 'stop' && action.count === 1 && isEtcd(action) && t('live-ha.answer');
  const nodes = nodesIn(stepOf(action, 'scheduled')?.related ?? [], { language });
  return action.subjects[0] === TRAINER && /^gpu-\d$/.test(nodes) && t('live-gpu.answer', { node: nodes });
}
