import { faultTypes, type FaultCommand, type FaultType } from '../../../src/protocol/commands/commands.ts';
import type { Command } from '../command.ts';
import type { World } from '../world.ts';

function perform(world: World, command: Omit<FaultCommand, 'type'>): string {
  const { exitCode, stderr } = world.execute({ type: 'fault', ...command });
  return exitCode === 0 ? '' : stderr;
}

/** Builds the command for a fault that takes only targets, such as `power-off node-2` or `crash kube-scheduler`. */
const single = (fault: FaultType): Command => ({
  name: fault,
  run: (world, targets) => perform(world, { fault, target: targets.length === 1 ? targets[0] : targets }),
});

/** `cut node-1 kube-apiserver` affects the link in both directions. The peer defaults to kube-apiserver. */
const link = (fault: FaultType): Command => ({
  name: fault,
  run: (world, [target, peer, ms]) => perform(world, { fault, target, peer, ...(ms ? { extraMs: Number(ms) } : {}) }),
});

/** `fill-disk node-1 90` fills the disk to 90%. */
const filling = (fault: FaultType): Command => ({
  name: fault,
  run: (world, [target, percent]) =>
    perform(world, { fault, target, ...(percent ? { percent: Number(percent) } : {}) }),
});

/** `write-manifest node-1 web.yaml` reads the file's contents from standard input. */
const manifest = (fault: FaultType): Command => ({
  name: fault,
  run: (world, [target, file], { stdin }) =>
    perform(world, { fault, target, ...(file ? { file } : {}), ...(stdin ? { manifest: stdin } : {}) }),
});

/** `set-controllers *,-deployment` restarts kube-controller-manager with that `--controllers` flag. */
const controllers: Command = {
  name: 'set-controllers',
  run: (world, [flag]) =>
    perform(world, { fault: 'set-controllers', target: 'kube-controller-manager', controllers: flag }),
};

/** `set-quota machines 4` sets a cloud quota. Without a number, it restores the initial quota. */
const quota: Command = {
  name: 'set-quota',
  run: (world, [target = '', limit]) =>
    perform(world, { fault: 'set-quota', target, ...(limit ? { limit: Number(limit) } : {}) }),
};

const withArguments: readonly Command[] = [
  controllers,
  quota,
  ...(['cut', 'heal', 'slow'] as const).map((fault) => link(fault)),
  ...(['fill-disk', 'fill-memory'] as const).map((fault) => filling(fault)),
  ...(['write-manifest', 'remove-manifest'] as const).map((fault) => manifest(fault)),
];

/** Every fault is a transcript command. Those that take only targets need no entry here. */
export const faults: readonly Command[] = faultTypes.map(
  (fault) => withArguments.find(({ name }) => name === fault) ?? single(fault),
);
