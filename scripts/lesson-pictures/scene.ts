import { LargeCluster } from '../../src/app/state/large-cluster/large-cluster.ts';
import { Marks } from '../../src/world/marks.ts';
import { keysNamed } from '../../src/app/state/navigation/stage-view.ts';
import { Tallies } from '../../src/app/state/world/tallies.ts';
import { World } from '../../src/world/world.ts';
import type { Snapshot } from '../../src/app/views/drawing/snapshot.ts';
import { concealsAt, finalTaskOf } from '../../src/features/lesson/logic/challenge.ts';
import { Learner, SECOND_US } from '../../src/features/lesson/logic/check/learner.ts';
import { isTask, viewOfStep, type Lesson } from '../../src/features/lesson/logic/lesson.ts';
import { fillAll } from '../../src/features/lesson/logic/values.ts';
import { Messages, type FollowedRequest } from '../../src/protocol/index.ts';
import type { ViewName } from '../../src/protocol/teaching/views.ts';
import { HeadlessCluster } from '../../src/session/headless-cluster.ts';
import type { CourseLesson } from '../lesson-pages/course.ts';

/** What the stage shows at one step of a lesson. */
export interface Scene {
  readonly view: ViewName;
  /** The step's subject, followed by the names in its `show`. */
  readonly names: readonly string[];
  readonly snapshot: Snapshot;
  readonly requests: readonly FollowedRequest[];
}

/** Long enough for a challenge's users to have sent some requests. */
const SYMPTOM_US = 15 * SECOND_US;

/** Replays a session into the same records that a page would have. */
class RecordedCluster extends HeadlessCluster {
  snapshot(names: readonly string[], isConcealed: boolean): Snapshot {
    const records = this.takeRecords();
    const [world, marks, messages, tallies] = [new World(), new Marks(), new Messages(), new Tallies()];
    world.append(records.changes, true);
    tallies.take(records.tallies ?? []);
    if (isConcealed) world.conceal(true);
    else {
      marks.take(records.marks);
      messages.take(records.messages, records.fates, []);
    }
    const { topology, nowUs: atUs } = this;
    const subjects = keysNamed(world, names);
    return {
      world,
      marks,
      messages,
      tallies,
      largeCluster: new LargeCluster(),
      topology,
      atUs,
      subjects,
      shown: names,
      changed: [],
    };
  }
}

/** Plays a lesson with its solutions, up to the start of a step. */
function playTo(lesson: Lesson, index: number): Learner {
  const learner = new Learner(lesson, () => {});
  for (const [at, step] of lesson.steps.slice(0, index + 1).entries()) {
    if (learner.next().state === 'stuck') throw new Error(`the step "${step.id}" can't be reached`);
    if (at === index || !isTask(step)) continue;
    for (const action of step.solution) learner.perform(action);
    if (!learner.finishTask()) throw new Error(`the solution of the step "${step.id}" doesn't complete it`);
  }
  return learner;
}

/** The step of the article's first figure, or else the one before the final task, whose answer must not be shown. */
function picturedStepOf({ lesson, article }: CourseLesson): number {
  if (lesson.isChallenge) return 0;
  const chosen = lesson.steps.findIndex(({ id }) => id === Object.keys(article?.figures ?? {})[0]);
  return chosen >= 0 ? chosen : Math.max(0, finalTaskOf(lesson) - 1);
}

export function sceneOf(entry: CourseLesson): Scene {
  const [{ lesson }, index] = [entry, picturedStepOf(entry)];
  const { cluster, playthrough, step } = playTo(lesson, index);
  const isConcealed = concealsAt(lesson, index);
  if (isConcealed) cluster.advance(SYMPTOM_US);
  const names = fillAll([...(step.subject ? [step.subject] : []), ...(step.show ?? [])], playthrough.values);
  const snapshot = new RecordedCluster(cluster.session, { observe: true }).snapshot(names, isConcealed);
  const requests = (cluster.details('users/traffic', `recent/${snapshot.atUs}`) ?? []) as FollowedRequest[];
  return { view: isConcealed ? 'cluster' : viewOfStep(step), names, snapshot, requests };
}
