import { subjectsOf } from '../../../protocol/behaviors/behavior-fields.ts';
import type { BehaviorCommand, StandInCommand } from '../../../protocol/commands/commands.ts';
import { DEFAULT_STARTUP_SECONDS } from '../../../protocol/behaviors/stand-in.ts';
import type { ContainerRole } from '../../contracts/image-overrides.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';
import { StandInTable } from '../behaviors/table.ts';

type Command = StandInCommand | BehaviorCommand;

const secondsOf = ({ off, startupSeconds = DEFAULT_STARTUP_SECONDS }: StandInCommand): number | undefined =>
  off ? undefined : startupSeconds;

/** Sets stand-ins or behaviors, and tells each running kubelet and runtime which containers now run differently. */
export function setStandIns({ assembly, engine }: AssembledCluster, command: Command): void {
  const before = assembly.standIns.table ?? new StandInTable(engine.leniency);
  const after =
    command.type === 'behavior'
      ? before.withBehaviors(command.behaviors, command.off === true)
      : before.withStandIns(command.images, secondsOf(command));
  assembly.standIns.table = after;
  assembly.registry.touch();
  const isChanged = (role: ContainerRole): boolean => signature(before, role) !== signature(after, role);
  const services = command.type === 'behavior' ? ['retry-images', 'sync-extensions'] : ['retry-images'];
  for (const actor of assembly.actors.values())
    for (const serve of services.flatMap((name) => actor.services.get(name) ?? []))
      actor.spawn(serve(isChanged, { from: actor, span: engine.span, kind: 'cri', cancelled: false } as never));
}

function signature(table: StandInTable, role: ContainerRole): string {
  const { override, extension } = table.find(role);
  return JSON.stringify([override?.variant, extension?.settings]);
}

/** The name of the command's mark on the timeline. */
export const standInMark = (command: Command): string =>
  `${command.type} ${command.off ? 'off' : command.type === 'behavior' ? 'set' : `${secondsOf(command)}s`}`;

/** What the mark is about: `images/NAME`, where a workload's name can stand for its image, or a count: `12 images`. */
export function standInSubject(command: Command): string {
  const names = command.type === 'behavior' ? subjectsOf(command.behaviors) : command.images;
  return names.length === 1 ? `images/${names[0]}` : `${names.length} images`;
}
