// The stages that run a tool over the sources, instead of tests.
import { scriptStage, type Stage } from './stage.ts';
import { v8Flags } from './v8-flags.ts';

/**
 * The type checker and the linter are Go programs whose threads each work out the same types, so one thread takes
 * less CPU time. They also collect garbage less often this way.
 */
const inGo = (stage: Stage): Stage => ({ ...stage, env: (cores) => ({ GOMAXPROCS: String(cores), GOGC: '300' }) });

export const typecheck = inGo(scriptStage('typecheck', 'scripts/typecheck.mjs', '--singleThreaded'));
export const lint = (...files: string[]): Stage => ({
  ...inGo(scriptStage('lint', 'node_modules/oxlint/bin/oxlint', ...files)),
  isQuiet: true,
});
export const unusedExports = scriptStage('exports', ...v8Flags, 'node_modules/knip/bin/knip.js', '--no-progress');
export const format = (...files: string[]): Stage => ({
  ...scriptStage(
    'format',
    'node_modules/prettier/bin/prettier.cjs',
    '--check',
    '--cache',
    '--ignore-unknown',
    ...files,
  ),
  isQuiet: true,
});
export const build: Stage = {
  ...scriptStage('build', '--eval', "import('./scripts/fresh-build.mjs').then((m) => m.ensureBuilt())"),
  isQuiet: true,
};
