// npm run test:sweeps: what takes too long for every `npm test`: the layout of all code, many random seeds of faults, a real kubectl against ours, and the long browser tests.
import { kubectlStage, runStages, script, verdict } from './stages.mjs';
import { runVitest } from './vitest-stage.mjs';

runStages('npm run test:sweeps', {
  format: () => verdict(script('node_modules/prettier/bin/prettier.cjs', '--check', '--cache', '.')),
  seeds: () => runVitest('seeds', 'tests/invariants/vitest.config.ts'),
  kubectl: kubectlStage,
  browser: () => runVitest('browser-long', 'tests/browser/long.config.ts'),
});
