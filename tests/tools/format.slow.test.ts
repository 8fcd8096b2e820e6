import { test } from 'vitest';
import { PRETTIER, runTool } from './run-tool.ts';

test('format', () => runTool(...PRETTIER, '.'));
