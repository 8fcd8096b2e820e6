import { expect, test } from 'vitest';
import { changeLanguage } from '../../i18n/index.ts';
import { statusLines } from './pod-texts.ts';

await changeLanguage('en');

test.each([
  ['ImagePullBackOff', 140, 1, ['ImagePullBackOff']],
  ['ImagePullBackOff', 62, 2, ['ImagePull', 'BackOff']],
  ['ImagePullBackOff', 62, 1, ['Pull error']],
  ['ErrImagePull', 52, 1, ['Pull error']],
  ['ContainerCreating', 62, 1, ['Creating']],
  ['CreateContainerConfigError', 62, 2, ['Bad config']],
  ['Init:CrashLoopBackOff', 62, 1, ['Crashing']],
  ['Pending', 52, 1, ['Pending']],
])('%s in %d px and %d lines is %j', (status, width, lines, expected) =>
  expect(statusLines(status, width, lines)).toEqual(expected),
);
