import { test } from 'vitest';
import { runTool } from './run-tool.ts';

test('every export and package is used, and every used package is listed', () =>
  runTool('node_modules/knip/bin/knip.js', '--no-progress'));
