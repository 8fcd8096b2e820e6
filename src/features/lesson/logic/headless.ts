// What other features may use to play a lesson without a page. It loads the simulation.
export { TaskCluster } from './graded/task-cluster.ts';
export { LessonCluster } from './lesson-cluster.ts';
export { runTests } from './task-tests/run-test.ts';
