import { busyBlock, examplesBlock, manifestBlock, selectorBlock, solvedStep } from '../goal/blocks.tsx';
import { roundBlocks } from '../goal/Round.tsx';
import { checklistBlock, failureBlock } from './Checklist.tsx';
import { TaskTests } from './task-tests.ts';
import { unmetCheckText } from './unmet-check.ts';

export const parts = {
  busyBlock,
  checklistBlock,
  examplesBlock,
  failureBlock,
  manifestBlock,
  roundBlocks,
  selectorBlock,
  solvedStep,
  TaskTests,
  unmetCheckText,
};
