import { test } from 'vitest';
import { runTool } from '../../tools/run-tool.ts';
import { missingRequirement } from './requirements.ts';

test('a real kubectl gives the same output as the built-in one and the recordings', ({ skip }) => {
  const missing = missingRequirement(false);
  skip(missing !== undefined, missing);
  runTool('tests/conformance/kubectl/run.ts', '--quiet');
});
