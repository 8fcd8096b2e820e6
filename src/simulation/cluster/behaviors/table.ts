import type { Behavior } from '../../../protocol/behaviors/behavior.ts';
import { STAND_IN_DIGEST } from '../../../protocol/behaviors/stand-in.ts';
import { BoundedCache, getOrInsert } from '../../../protocol/collections.ts';
import { normalize, repositoryOf } from '../../apimachinery/image-name.ts';
import type { ContainerRole, ImageOverride, ProgramExtension } from '../../contracts/image-overrides.ts';
import type { Leniency } from '../../contracts/leniency.ts';
import { imageOf } from '../../userland/images/find.ts';
import { extensionOf } from './extension.ts';
import { standInProgram } from './stand-in-program.ts';
import { catalogName } from '../../userland/images/contents.ts';

interface Treatment {
  readonly override: ImageOverride | undefined;
  readonly extension: ProgramExtension | undefined;
}

const MAX_CACHED = 5_000;

/** An image without a tag is keyed by its repository. */
function keyOf({ image, workload }: Behavior): string {
  const name = image && (repositoryOf(image) === image ? repositoryOf(normalize(image)) : normalize(image));
  return `${workload?.includes('/') === false ? `default/${workload}` : (workload ?? '')} ${name ?? ''}`;
}

/** The stand-ins and behaviors that are in force. It never changes, so that it can be compared with the next. */
export class StandInTable {
  /** The start-up time of each image that a `stand-in` command replaces, by its full name. */
  readonly startupSeconds: ReadonlyMap<string, number>;
  private readonly behaviors: ReadonlyMap<string, Behavior>;
  private readonly leniency: Leniency;
  private readonly cache = new BoundedCache<string, Treatment>(MAX_CACHED);

  constructor(
    leniency: Leniency,
    startupSeconds: StandInTable['startupSeconds'] = new Map(),
    behaviors: StandInTable['behaviors'] = new Map(),
  ) {
    this.startupSeconds = startupSeconds;
    this.behaviors = behaviors;
    this.leniency = leniency;
  }

  /** Without `seconds`, the stand-ins are turned off. */
  withStandIns(images: readonly string[], seconds: number | undefined): StandInTable {
    const next = new Map(this.startupSeconds);
    for (const name of images.map(normalize)) {
      if (seconds === undefined) next.delete(name);
      else next.set(name, seconds);
    }
    return new StandInTable(this.leniency, next, this.behaviors);
  }

  /** Each behavior replaces or removes the one with the same `image` and `workload`. */
  withBehaviors(behaviors: readonly Behavior[], off: boolean): StandInTable {
    const next = new Map(this.behaviors);
    for (const behavior of behaviors) {
      if (off) next.delete(keyOf(behavior));
      else next.set(keyOf(behavior), behavior);
    }
    return new StandInTable(this.leniency, this.startupSeconds, next);
  }

  find(role: ContainerRole): Treatment {
    const key = `${role.workload} ${role.isMain} ${role.image}`;
    return getOrInsert(this.cache, key, () => this.decide(role));
  }

  private decide(role: ContainerRole): Treatment {
    const behavior = this.behaviorOf(role);
    const seconds = this.startupSeconds.get(normalize(role.image));
    const name = catalogName({ image: role.image, leniency: this.leniency });
    const isStandIn = seconds !== undefined || (behavior !== undefined && imageOf(name).isUnknown === true);
    const extension = behavior && extensionOf(behavior, role.workload ?? '', isStandIn);
    if (!isStandIn) return { override: undefined, extension };
    const program = standInProgram(behavior?.startupSeconds === undefined ? (seconds ?? 0) * 1_000_000 : 0, behavior);
    const variant = behavior ? JSON.stringify([behavior.port, behavior.requiresEnv ?? []]) : 'plain';
    return { override: { digest: STAND_IN_DIGEST, program, variant }, extension };
  }

  /** Merges the behaviors that apply. For each field, a workload's wins over an image's, and a tag's over the rest. */
  private behaviorOf({ image, workload, isMain }: ContainerRole): Behavior | undefined {
    const name = normalize(image);
    const tagged = name.split('@')[0]!;
    const images = [repositoryOf(tagged), tagged, name];
    const keys = [
      ...images.map((one) => ` ${one}`),
      ...(isMain ? ['', ...images] : images).map((one) => `${workload} ${one}`),
    ];
    const found = keys.flatMap((key) => this.behaviors.get(key) ?? []);
    const last = found.at(-1);
    return last && Object.assign({}, ...found, { image: last.image, workload: last.workload });
  }
}
