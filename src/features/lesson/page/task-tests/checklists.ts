import { checklistBlocks } from './Checklist.tsx';
import { TaskTests } from './task-tests.ts';
import { WatchedTest } from './WatchedTest.tsx';

export const parts = { checklistBlocks, TaskTests, WatchedTest };
