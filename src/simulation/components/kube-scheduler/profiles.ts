import type { PluginArgs } from './framework/interface.ts';
import {
  type ExtensionPoint,
  extensionPoints,
  Framework,
  type FrameworkOptions,
  type PointEntry,
  type ProfileEntry,
} from './framework/runtime.ts';
import {
  DEFAULT_SCHEDULER_NAME,
  type KubeSchedulerConfiguration,
  type PluginSet,
  type SchedulerProfile,
} from './options.ts';
import { defaultProfile } from './plugins/registry.ts';

type Base = Omit<FrameworkOptions, 'profile' | 'args'>;

/** One framework per scheduler name. Source: kubernetes v1.32 pkg/scheduler/profile/profile.go, NewMap. */
export function frameworksOf(config: KubeSchedulerConfiguration, base: Base): Map<string, Framework> {
  const profiles = config.profiles && config.profiles.length > 0 ? config.profiles : [{}];
  return new Map(
    profiles.map((profile) => [
      profile.schedulerName ?? DEFAULT_SCHEDULER_NAME,
      frameworkOf(profile, { percentageOfNodesToScore: config.percentageOfNodesToScore, ...base }),
    ]),
  );
}

function frameworkOf(profile: SchedulerProfile, base: Base): Framework {
  const args: Record<string, unknown> = {};
  for (const { name, args: given } of profile.pluginConfig ?? []) args[name] = given;
  const percentageOfNodesToScore = profile.percentageOfNodesToScore ?? base.percentageOfNodesToScore;
  // Without a plugin configuration, the registry's order applies as it is.
  if (profile.plugins === undefined)
    return new Framework({ ...base, percentageOfNodesToScore, profile: defaultProfile, args: args as PluginArgs });
  const points = pointsOf(profile.plugins);
  const used = new Set([...points.values()].flatMap((entries) => entries.map(({ name }) => name)));
  return new Framework({
    ...base,
    percentageOfNodesToScore,
    profile: defaultProfile.filter(({ name }) => used.has(name)),
    points,
    args: args as PluginArgs,
  });
}

/**
 * Returns the plugins for each extension point, in order. Source: kubernetes v1.32
 * pkg/scheduler/apis/config/v1/default_plugins.go, mergePlugins; pkg/scheduler/framework/runtime/framework.go,
 * expandMultiPointPlugins.
 */
function pointsOf(
  plugins: NonNullable<SchedulerProfile['plugins']>,
): ReadonlyMap<ExtensionPoint, readonly PointEntry[]> {
  const multiPoint = merged(defaultProfile, plugins.multiPoint);
  return new Map(
    extensionPoints.map((point) => {
      const own = plugins[point] ?? {};
      const off = new Set((own.disabled ?? []).map(({ name }) => name));
      const named = (own.enabled ?? []).map(({ name, weight }) => ({ name, weight: weight || weightOf(name) }));
      const names = new Set(named.map(({ name }) => name));
      const everywhere = new Set(multiPoint.map(({ name }) => name));
      const rest = multiPoint.filter(({ name }) => !names.has(name) && !off.has(name) && !off.has('*'));
      // The order is multiPoint plugins named at this point, then other multiPoint plugins, then plugins only at this
      // point.
      return [
        point,
        [
          ...named.filter(({ name }) => everywhere.has(name)),
          ...rest,
          ...named.filter(({ name }) => !everywhere.has(name)),
        ],
      ];
    }),
  );
}

/** Removes the disabled plugins from the defaults. An enabled plugin keeps its default position or is appended. */
function merged(defaults: readonly ProfileEntry[], { enabled = [], disabled = [] }: PluginSet = {}): PointEntry[] {
  const off = new Set(disabled.map(({ name }) => name));
  const kept = off.has('*')
    ? []
    : defaults.filter(({ name }) => !off.has(name)).map(({ name, weight }) => ({ name, weight }));
  const entries: PointEntry[] = kept.map((entry) => {
    const again = enabled.find(({ name }) => name === entry.name);
    return again ? { name: entry.name, weight: again.weight || weightOf(entry.name) } : entry;
  });
  for (const { name, weight } of enabled)
    if (!kept.some((entry) => entry.name === name)) entries.push({ name, weight: weight || weightOf(name) });
  return entries;
}

/** A scoring plugin that's enabled without a weight gets weight 1. */
const weightOf = (name: string): number =>
  (defaultProfile.find((entry) => entry.name === name)?.weight ?? 0) > 0 ? 1 : 0;
