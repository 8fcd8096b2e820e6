import type { Container } from 'kubernetes-types/core/v1.d.ts';
import { type Behavior, behavior as schema } from '../../../../protocol/behaviors/behavior.ts';
import { callsOf } from '../../../../protocol/behaviors/behavior-fields.ts';
import { MAX_CALLS } from '../../../../protocol/behaviors/stand-in.ts';
import { isKind } from '../../../../simulation/cluster/commands/import-objects.ts';
import { repositoryOf } from '../../../../simulation/userland/images/contents.ts';
import { containersOf, type Inventory } from '../objects.ts';
import { DEFAULT_STARTUP_SECONDS, type GuessedCall } from '../types.ts';
import { addressOf, guessCalls } from './calls.ts';
import { isDataStore } from './images.ts';
import { SIDE_PORT, configuredPorts, declaredPorts } from '../../../../diagnosis/spec/ports.ts';
import { expand, type Setting, settingsOf } from '../../../../diagnosis/spec/settings.ts';
import { variablesOf } from '../../../../diagnosis/spec/variables.ts';
import { idOf, tcpPortsOf, type ManifestWorkload, workloadsOf } from './workloads.ts';

/** The port that a container declares, unless anything suggests that it has another. */
function onlyPort(
  container: Container,
  settings: readonly Setting[],
  { spec, services }: ManifestWorkload,
): number | undefined {
  const [port, ...others] = declaredPorts(container);
  // A probe on the Service's own port is a mistake, and no sign of a second port.
  const isServicePort = (other: number): boolean =>
    container.ports?.length === 1 &&
    services.flatMap(tcpPortsOf).some((one) => one.port === other && (one.targetPort ?? other) !== other);
  const more = others.filter((other) => !isServicePort(other));
  const configured = configuredPorts(settings);
  const neighbors = containersOf(spec).flatMap((one) => (one === container ? [] : declaredPorts(one)));
  const alsoServed = services
    .map((service) => tcpPortsOf(service).map((one) => one.targetPort ?? one.port))
    .filter((targets) => targets.some((target) => target === port || target === container.ports?.[0]?.name))
    .flatMap((targets) => targets.map(Number).filter((target) => !neighbors.includes(target)));
  const isUnclear =
    [...more, ...configured, ...alsoServed].some((other) => other > 0 && other !== port) ||
    neighbors.includes(port) ||
    (container.ports?.some(({ name = '', protocol = 'TCP' }) => SIDE_PORT.test(name) || protocol !== 'TCP') ??
      spec.containers.length > 1);
  return isUnclear ? undefined : port;
}

/** Whether a probe would restart the container within the default start-up time, which is only an assumption. */
function mustStartSooner({ startupProbe, livenessProbe }: Container): boolean {
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = startupProbe ?? livenessProbe ?? {};
  return initialDelaySeconds + periodSeconds * (failureThreshold - 1) <= DEFAULT_STARTUP_SECONDS;
}

interface StandInPlan {
  readonly behaviors: Behavior[];
  readonly calls: GuessedCall[];
  /** The Services that any server's settings name, as `namespace/name`. */
  readonly called: Set<string>;
}

/** A behavior that the user saved in an earlier run, with the port and the guessed calls of the present files. */
export function withPlanned(own: Behavior, all: readonly Behavior[]): Behavior {
  const planned = all.find(({ workload, image }) => workload === own.workload && image === own.image) ?? {};
  const calls = callsOf(own).filter(({ guessedFrom }) => guessedFrom === undefined);
  const guesses = callsOf(planned).filter((guess) => !calls.some(({ address }) => address === guess.address));
  return { ...own, ...planned, calls: [...calls, ...guesses].slice(0, MAX_CALLS) };
}

/** Gives each workload's stand-ins a behavior. It names no tag, so that it still applies after a rollout. */
export function planStandIns(
  originals: Inventory,
  inventory: Inventory,
  images: readonly string[],
  startupSeconds: number,
): StandInPlan {
  const plan: StandInPlan = { behaviors: [], calls: [], called: new Set() };
  const imported = workloadsOf(inventory);
  for (const original of workloadsOf(originals)) {
    const { id, object, spec, services } = original;
    const workload = imported.find((one) => one.id === id && one.object.kind === object.kind);
    if (!workload || isKind(object, 'Job', 'CronJob')) continue;
    const servers = [...spec.containers, ...(spec.initContainers ?? []).filter((one) => one.restartPolicy)];
    for (const [index, container] of spec.containers.entries()) {
      const settings = settingsOf(originals, original, container);
      const publicSettings = settingsOf(inventory, workload, workload.spec.containers[index]);
      const guesses = isDataStore(container.image)
        ? []
        : guessCalls(settings, publicSettings, original, container, originals).slice(0, MAX_CALLS);
      // A client without a Service, such as a load generator, calls the entrance.
      if (services.length > 0) for (const { service } of guesses) if (service) plan.called.add(idOf(service));
      if (!container.image || !images.includes(container.image)) continue;
      const image = repositoryOf(container.image);
      // Containers with the same image share a behavior.
      const [first, twin] = servers.filter((one) => repositoryOf(one.image ?? '') === image);
      const port = twin ? undefined : onlyPort(container, settings, original);
      const variables = variablesOf(inventory, workload, workload.spec.containers[index], expand);
      const calls = guesses.map((guess) => ({ address: addressOf(guess, variables), guessedFrom: guess.source }));
      const behavior: Behavior = {
        workload: id,
        image,
        ...(port === undefined ? {} : { port }),
        ...(startupSeconds === DEFAULT_STARTUP_SECONDS && mustStartSooner(container) ? { startupSeconds: 0 } : {}),
        ...(calls.length > 0 ? { calls } : {}),
      };
      if (container !== first || !schema.safeParse(behavior).success) continue;
      plan.behaviors.push(behavior);
      plan.calls.push(
        ...guesses.map((one) => ({ workload: id, address: `${one.host}:${one.port}`, source: one.source })),
      );
    }
  }
  return plan;
}
