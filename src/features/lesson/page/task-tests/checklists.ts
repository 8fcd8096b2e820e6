import { manifestBlock, solvedStep } from '../goal/blocks.tsx';
import { checklistBlock, failureBlock } from './Checklist.tsx';
import { TaskTests } from './task-tests.ts';
import { unmetCheckText } from './unmet-check.ts';

export const parts = { checklistBlock, failureBlock, manifestBlock, solvedStep, TaskTests, unmetCheckText };
