import { mergeConfig } from 'vitest/config';
import short from './vitest.config.ts';

/** The browser tests that take too long for the gate. The full suite runs them. */
const long = mergeConfig(short, {});
long.test.include = ['{,src/features/*/}tests/browser/**/*.long.test.ts'];
long.test.exclude = [];

export default long;
