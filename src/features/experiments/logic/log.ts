// Edits of the command log that give each experiment the same cluster to start from.
import type { LoggedCommand, SavedBranch, SimulationCommand } from '../../../protocol/index.ts';

/** The name of the sample app's Deployment and Service. */
export const SAMPLE = 'sample';
/** The sample app gets this long to become Ready, and its users then get a few seconds more. */
const [READY_US, SAMPLE_US] = [30_000_000, 35_000_000];

/** The ID of the experiment that gave a command, if one did. */
export const experimentOf = ({ command }: LoggedCommand): string | undefined =>
  'experiment' in command ? command.experiment : undefined;

/** The log without one command. It ends where that command was, or after the last one that follows it. */
export function without(log: readonly LoggedCommand[], entry: LoggedCommand): SavedBranch {
  const commands = log.filter((other) => other !== entry);
  return { commands, toUs: Math.max(entry.atUs, (commands.at(-1)?.atUs ?? 0) + 1_000) };
}

/** The log with a small app and its users added at `atUs`, while the cluster was whole. The rest happens later. */
export function withSample(log: readonly LoggedCommand[], atUs: number, replicas: number): SavedBranch {
  const kubectl = (line: string): SimulationCommand => ({ type: 'kubectl', line: `kubectl ${line} -n default` });
  const commands: LoggedCommand[] = [
    ...log.filter((entry) => entry.atUs < atUs),
    { atUs, command: kubectl(`create deployment ${SAMPLE} --image=nginx:1.27 --replicas=${replicas}`) },
    { atUs: atUs + 1_000_000, command: kubectl(`create service nodeport ${SAMPLE} --tcp=80`) },
    { atUs: atUs + READY_US, command: { type: 'traffic', service: SAMPLE, requestsPerSecond: 12 } },
    ...log.filter((entry) => entry.atUs >= atUs).map((entry) => ({ ...entry, atUs: entry.atUs + SAMPLE_US })),
  ];
  return { commands, toUs: commands.at(-1)!.atUs + 1_000 };
}
