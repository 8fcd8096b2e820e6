import { test } from 'vitest';
import { runTool } from './run-tool.ts';

test('typecheck', () => runTool('node_modules/typescript/bin/tsc', '--build', '--singleThreaded'));
