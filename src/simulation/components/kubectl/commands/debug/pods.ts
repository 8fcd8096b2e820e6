import type { KubeObject } from '../../../../apimachinery/meta.ts';
import type { Flags } from '../../arguments/parse.ts';
import type { Invocation } from '../../command.ts';
import { debugContainer } from './options.ts';

interface Container {
  readonly name: string;
  readonly image: string;
  readonly [field: string]: unknown;
}

/** Builds a copy of a pod for debugging. Source: kubectl cmd/debug/debug.go, generatePodCopyWithDebugContainer. */
export function copyOf({ metadata, spec }: KubeObject, name: string, { dashed, flags }: Invocation): KubeObject {
  // The legacy profile, and a call that only changes images, leave the rest of the pod unchanged.
  const imagesOnly = flags.text('image') === '' && flags.text('container') === '';
  const isLegacy = flags.text('profile') === 'legacy';
  const keeps = (what: string): boolean => imagesOnly || flags.bool(`keep-${what}`);
  const { ephemeralContainers: _, nodeName, initContainers, ...kept } = spec;
  const images = new Map(
    flags.list('set-image').map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]),
  );
  const containers = (spec.containers as readonly Container[]).map((one) =>
    withImage(imagesOnly || isLegacy ? one : withoutProbes(one, flags), images),
  );
  const at = containers.findIndex((one) => one.name === name);
  const changed =
    at < 0
      ? [...containers, debugContainer(name, dashed, flags)]
      : containers.map((one, i) => (i === at ? replaced(one, dashed, flags) : one));
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: flags.text('copy-to'),
      namespace: metadata.namespace,
      ...(metadata.annotations && (isLegacy || keeps('annotations')) ? { annotations: metadata.annotations } : {}),
      ...(metadata.labels && keeps('labels') && (imagesOnly || !isLegacy) ? { labels: metadata.labels } : {}),
    },
    spec: {
      ...kept,
      containers: changed,
      ...(flags.bool('keep-init-containers') && initContainers ? { initContainers } : {}),
      ...(flags.bool('same-node') ? { nodeName } : {}),
      ...(flags.changed('share-processes') || !(isLegacy || imagesOnly)
        ? { shareProcessNamespace: flags.bool('share-processes') }
        : {}),
    },
  };
}

function withoutProbes(container: Container, flags: Flags): Container {
  const dropped = (['liveness', 'readiness', 'startup'] as const)
    .filter((name) => !flags.bool(`keep-${name}`))
    .map((name) => `${name}Probe`);
  return Object.fromEntries(
    Object.entries(container).filter(([key]) => !dropped.includes(key)),
  ) as unknown as Container;
}

const withImage = (container: Container, images: ReadonlyMap<string, string>): Container => ({
  ...container,
  image: images.get(container.name) ?? images.get('*') ?? container.image,
});

function replaced(container: Container, dashed: readonly string[] | undefined, flags: Flags): Container {
  const { args: _args, command: _command, ...rest } = container;
  const words =
    dashed && dashed.length > 0 ? { ...rest, [flags.bool('arguments-only') ? 'args' : 'command']: dashed } : container;
  return {
    ...words,
    image: flags.text('image') || container.image,
    ...(flags.bool('stdin') ? { stdin: true } : {}),
    ...(flags.bool('tty') ? { tty: true } : {}),
  } as Container;
}

/** Builds a pod with access to a node's processes, network and files. Source: the same, generateNodeDebugPod. */
export function nodePod(
  { metadata }: KubeObject,
  suffix: string,
  { dashed, flags }: Invocation,
  namespace: string,
): KubeObject {
  const profile = flags.text('profile');
  const isolated = profile === 'restricted' || profile === 'baseline';
  const seesFiles = !isolated && profile !== 'netadmin';
  const container = {
    ...debugContainer(flags.text('container') || 'debugger', dashed, flags, true),
    ...(seesFiles ? { volumeMounts: [{ mountPath: '/host', name: 'host-root' }] } : {}),
  };
  const shared = isolated ? {} : { hostIPC: true, hostNetwork: true, hostPID: true };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `node-debugger-${metadata.name}-${suffix}`, namespace },
    spec: {
      containers: [container],
      ...shared,
      nodeName: metadata.name,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
      ...(seesFiles ? { volumes: [{ name: 'host-root', hostPath: { path: '/' } }] } : {}),
    },
  };
}
