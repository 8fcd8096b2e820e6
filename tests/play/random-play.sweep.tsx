import { test } from 'vitest';
import { seeds } from '../invariants/seeds.ts';
import { playRandomly } from './play.ts';

test.each(seeds(40, 100))('the page says nothing false in 30 random steps (seed %i)', (seed) => playRandomly(seed, 30));

test.each([1_001, 1_003])('the page says nothing false in 12 random steps (seed %i)', (seed) => playRandomly(seed, 12));
