import { test } from 'vitest';
import { expectFairStorm, stormDays } from './fair-storm.ts';

test.each(stormDays)('the storm of %s is neither harmless nor hopeless', expectFairStorm);
