import { existsSync } from 'node:fs';
import { describe } from 'vitest';
import { allPageNames, checkPage } from './page-runner.ts';
import { testSuite } from './suite-tests.ts';

const folder = import.meta.dirname;

// The transcripts use bash pipes and loops.
describe.skipIf(!existsSync('/bin/bash'))('recorded sessions of a real cluster, in process', () => {
  testSuite('pages', allPageNames(folder), (name) => checkPage(folder, name), { concurrent: true });
});
