import { mergeConfig } from 'vitest/config';
import short from './vitest.config.ts';

/** The browser tests that take too long for every `npm test`: `npm run test:sweeps` runs them. */
const long = mergeConfig(short, {});
long.test.include = ['{,src/features/*/}tests/browser/**/*.long.test.ts'];
long.test.exclude = [];

export default long;
