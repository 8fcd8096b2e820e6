import { waitFor } from '@testing-library/react';
import { expect, onTestFinished } from 'vitest';
import { InProcessWorker, runWorkers } from '../../../../tests/harness/app/worker.ts';
import { SECRET_VALUE, showAndPress, type Exports } from '../../../../tests/harness/exports.tsx';
import type { Tab } from '../../../../tests/harness/tab.ts';
import { Drill } from '../page/drill.ts';
import { DrillGuide } from '../page/DrillGuide.tsx';
import { drill } from '../page/page-drill.ts';
import { drillTexts } from '../text/index.ts';

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec: {containers: [{name: api, image: nginx, env: [{name: PASSWORD, value: ${SECRET_VALUE}}]}]}
`;

/** Saves the report on a workload that has the Secret's value in its manifest. The report suggests a change to it. */
async function saveReport({ store, until }: Tab): Promise<void> {
  void store.act({ type: 'apply', manifest: deployment });
  await until(() => store.world.ownPods.keys('').length > 0);
  const { file } = store.session;
  const openWorker = () => new InProcessWorker(new URL('file:///worker.ts')) as unknown as Worker;
  const run = new Drill({ openWorker, maxWorkers: 1, timeLimitMs: 60_000 });
  run.start({ ...file, playheadUs: file.playheadUs + 60_000_000 });
  await waitFor(
    () => {
      runWorkers();
      expect(run.state.getState().report!.isRunning).toBe(false);
    },
    { interval: 1 },
  );
  drill.state.setState(run.state.getState());
  onTestFinished(() => drill.clear());
  await drillTexts.load();
  await showAndPress(<DrillGuide />, 'Save as Markdown');
}

export const exported: Exports = {
  'page/DrillGuide.tsx': { report: { is: /^# Failure drill: [^]*kubectl [^]*api/, make: saveReport } },
};
