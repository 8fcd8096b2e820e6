import { defaultTopology, type LoggedCommand } from '../../src/protocol/index.ts';
import { RunningSession } from '../../src/simulation/cluster/running-session.ts';
import { nginxDeployment, nginxService } from '../harness/manifests.ts';
import { cpuSeconds, median } from './cpu.ts';
import type { Figure } from './table.ts';

const SECOND_US = 1_000_000;

/** A typical hour of use: create a Deployment and a Service, power a node off and on, and roll out an update. */
const commands: readonly LoggedCommand[] = [
  { atUs: 30 * SECOND_US, command: { type: 'apply', manifest: nginxDeployment(10) } },
  { atUs: 40 * SECOND_US, command: { type: 'apply', manifest: nginxService } },
  { atUs: 300 * SECOND_US, command: { type: 'fault', fault: 'power-off', target: 'node-2' } },
  { atUs: 1_200 * SECOND_US, command: { type: 'fault', fault: 'power-on', target: 'node-2' } },
  {
    atUs: 2_400 * SECOND_US,
    command: { type: 'apply', manifest: nginxDeployment(10, 'nginx-deployment', 'nginx:1.16.1') },
  },
];

/** A command given in the past replays the log up to that time. This measures the worst case, the end of the hour. */
export function fork(): Figure {
  const hour = (): number =>
    cpuSeconds(() => {
      const replay = new RunningSession({ seed: 'bench', topology: defaultTopology }).replay(
        commands,
        3_600 * SECOND_US,
      );
      while (!replay.next().done);
    });
  return {
    name: 'fork by replay of an hour of the default cluster',
    value: median(Array.from({ length: 5 }, hour)),
    unit: 'CPU s',
    target: '≤ 2',
  };
}
