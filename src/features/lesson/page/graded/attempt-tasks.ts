import { entryOf } from '../../logic/graded/attempt.ts';
import { tasksOf } from '../../logic/graded/tasks.ts';
import type { LoadedLesson } from '../course/load.ts';
import type { Attempt } from './stored-attempt.ts';

type Points = Readonly<Record<string, number>>;

/** The exams of the attempts that don't record their `points`. */
export const firstEditions: Readonly<Record<string, Points>> = {
  'exam-cka': {
    rbac: 5,
    'node-not-ready': 8,
    'storage-class': 5,
    gateway: 7,
    'priority-and-limits': 5,
    'join-control-plane': 5,
    'usage-and-logs': 7,
    'custom-resource': 5,
    'network-policy': 7,
    'control-plane': 8,
    autoscaling: 5,
    'kustomize-component': 4,
    'retained-volume': 5,
    'service-and-dns': 6,
    placement: 5,
    'cluster-networking': 7,
    upgrade: 6,
  },
  'exam-ckad': {
    'manifest-and-quota': 5,
    'build-image': 6,
    rollback: 6,
    'repair-service': 7,
    probes: 5,
    'config-and-secret': 5,
    cronjob: 7,
    ingress: 7,
    'security-context': 5,
    'canary-and-blue-green': 8,
    debug: 5,
    sidecar: 7,
    'service-account': 5,
    'api-versions': 5,
    'egress-policy': 6,
    'kustomize-overlay': 6,
    'use-custom-resource': 5,
  },
};

/** The points of each task, for a new attempt to keep. */
export const pointsOf = (lesson: LoadedLesson): Points =>
  Object.fromEntries(tasksOf(lesson).map(({ step }) => [step.id, step.points]));

/**
 * A built-in exam with the tasks and the points that an attempt began with. Tasks are only ever added at the end of an
 * exam, so the others keep their positions in its text.
 */
export function examOf(exam: LoadedLesson, attempt: Attempt): LoadedLesson {
  const points = typeof attempt.lesson === 'string' && (attempt.points ?? entryOf(firstEditions, attempt.lesson));
  if (!points) return exam;
  const steps = exam.steps.filter((step) => step.points === undefined || Object.hasOwn(points, step.id));
  return { ...exam, steps: steps.map((step) => ({ ...step, points: entryOf(points, step.id) })) };
}
