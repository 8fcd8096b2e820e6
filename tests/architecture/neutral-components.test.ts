import { expect, test } from 'vitest';
import { isTest, read, sourceFiles } from './sources.ts';

/** "Class" isn't listed, because Kubernetes uses that word too. */
const PRODUCT_WORDS = /student|teacher|classroom|homework|lesson|drill|was[-_]?running|imported pod/i;
const STAND_IN = /[Ss]tand(-in|In)|STAND_IN/;
const STORM = /[Ss]torm|STORM/;

/** Docker Hub's official images include Apache Storm. */
const OFFICIAL_IMAGES = 'simulation/outside/registry/official.ts';

const namesFeature = (line: string, file = ''): boolean =>
  PRODUCT_WORDS.test(line) || STAND_IN.test(line) || (STORM.test(line) && file !== OFFICIAL_IMAGES);

test('outside simulation/cluster, the simulation names no product feature', () => {
  const files = sourceFiles().filter((file) => /^simulation\/(?!cluster\/)/.test(file) && !isTest(file));
  const found = files.flatMap((file) =>
    read(file)
      .split('\n')
      .flatMap((line, index) => (namesFeature(line, file) ? `src/${file}:${index + 1}` : [])),
  );
  // To fix this, give the component a neutral option and set it in simulation/cluster/assembly.
  expect(found).toEqual([]);
});

test('the check finds the words in identifiers, and not in other words', () => {
  const named = ['studentOf(', 'isStandIn', 'standInStartupUs', 'a stand-in', 'WAS_RUNNING', 'StormBook'];
  expect(named.filter((line) => !namesFeature(line))).toEqual([]);
  expect(['outstanding', 'a RuntimeClass'].filter((line) => namesFeature(line))).toEqual([]);
});
