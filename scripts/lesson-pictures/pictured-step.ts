import { finalTaskOf } from '../../src/features/lesson/logic/challenge.ts';
import type { Lesson } from '../../src/features/lesson/logic/lesson.ts';

/** The step that shows a lesson's subject best, by lesson ID, where that isn't the default. */
const STEPS: Readonly<Partial<Record<string, string>>> = {
  'first-visit': 'replaced',
  'the-house': 'scheduler',
  'say-it-once': 'reconciled',
  'first-manifest': 'question',
  'nine-steps': 'running',
  'api-server': 'refused',
  'etcd-remembers': 'old',
  'container-runtime': 'start',
  'be-the-control-plane': 'its-failure',
  'push-once': 'noticed',
  'pod-dies': 'adopted',
  deployment: 'rolling',
  probes: 'restarted',
  jobs: 'failed',
  'who-goes-where': 'score',
  pending: 'describe',
  'requests-limits': 'killed',
  'names-stay': 'lookup',
  'kube-proxy': 'start',
  doors: 'retired',
  'network-policies': 'predict',
  settings: 'restart',
  statefulsets: 'delete',
  namespaces: 'refused',
  'node-dies': 'evicted',
  'line-cut': 'four',
  draining: 'protects',
  'brain-stops': 'serving',
  kubeadm: 'mirror',
  'cloud-controller': 'deleted',
  operator: 'predict-stop',
  'whole-cluster': 'test-failure',
  helm: 'source',
  'outage-probes': 'queue',
  'outage-priority': 'spread',
  'outage-cronjob': 'blocked',
  'outage-neighbor': 'cause',
  'outage-dns': 'cause',
  'outage-webhook': 'cause',
};

/** The index of the step to draw. By default it's the one before the final task, whose answer it must not show. */
export function picturedStepOf(lesson: Lesson): number {
  if (lesson.isChallenge) return 0;
  const chosen = lesson.steps.findIndex(({ id }) => id === STEPS[lesson.id]);
  return chosen >= 0 ? chosen : Math.max(0, finalTaskOf(lesson) - 1);
}
