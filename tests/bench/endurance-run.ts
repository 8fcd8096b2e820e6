// Runs a tab (worker and page, without rendering) at maximum speed for $MINUTES, and prints its memory as JSON.
import { nginxDeployment } from '../harness/manifests.ts';
import { openTab } from '../harness/tab.ts';
import { heapMegabytes } from './cpu.ts';
import type { Figure } from './table.ts';

const DAY_US = 86_400_000_000;
const PARTS = 4;

/** Creates and deletes pods continuously, so that there is memory to release. */
const cronJob = `apiVersion: batch/v1
kind: CronJob
metadata: {name: tick}
spec:
  schedule: '*/10 * * * *'
  jobTemplate:
    spec:
      template:
        spec: {restartPolicy: Never, containers: [{name: tick, image: busybox, command: [sh, -c, 'echo tick; sleep 5']}]}
`;

const minutes = Number(process.env['MINUTES']);
const tab = await openTab();
const { store } = tab;
store.clock({ type: 'speed', speed: 'max' });
void store.act({ type: 'apply', manifest: nginxDeployment(5) + '---\n' + cronJob });
const startMs = tab.nowMs();
const figures: Figure[] = [];
for (let part = 1; part <= PARTS; part++) {
  await tab.until(() => tab.nowMs() >= startMs + (part * minutes * 60_000) / PARTS, Infinity);
  const { nowUs, earliestUs } = store.playback.getState();
  figures.push({
    name: `${part === 1 ? 'a tab at full speed' : '…'} after ${(part * minutes) / PARTS} min, day ${Math.floor(nowUs / DAY_US)}, looking back ${((nowUs - earliestUs) / DAY_US).toFixed(1)} days: heap`,
    value: heapMegabytes(),
    unit: 'MB',
    target: part === 1 ? '' : 'as before',
  });
}
tab.close();
console.log(JSON.stringify(figures));
