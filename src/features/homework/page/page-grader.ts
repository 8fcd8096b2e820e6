import { store } from '../../../app/state/index.ts';
import { effortOf } from '../logic/grade-request.ts';
import { lessonsOf } from './assigned.ts';
import { Grader } from './grader.ts';
import { original } from './original.ts';
import { keepTable } from './saved-table.ts';

/** The teacher's table. It outlives the dialog, so that grading goes on while a replay is shown. */
export const grader = new Grader({
  openWorker: () => store().options.openWorker!(),
  // With at least two, the others go on while one hand-in hangs.
  maxWorkers: Math.min(4, Math.max(2, navigator.hardwareConcurrency - 1)),
  get timeLimitMs() {
    return 60_000 * Math.max(1, ...lessonsOf(original.getState()).map(effortOf));
  },
});

grader.setLessons(lessonsOf(original.getState()));
keepTable(grader);
original.subscribe((now, before) => now?.lessons !== before?.lessons && grader.setLessons(lessonsOf(now)));
