import type { ProcessTree } from '../../../protocol/insides/container-runtime.ts';
import type { CriError, SandboxConfig } from '../../contracts/cri.ts';

export type RuntimeName = 'containerd' | 'cri-o' | 'docker';

/** The visible differences between container runtimes. They all manage containers the same way. */
export interface Flavour {
  /** The name that the CRI `Version` call returns, also used as the prefix of container IDs. */
  readonly runtimeName: RuntimeName;
  readonly version: string;
  readonly imageStore: string;
  readonly processes: ProcessTree;
  /** Returns the container's name in the runtime, or '' if the runtime doesn't name containers. */
  readonly containerName: (pod: SandboxConfig, name: string, attempt: number) => string;
  /** Returns the content-addressed image ID shown in a container's status. */
  readonly imageId: (repository: string, digest: string) => string;
  /** Builds the error for a failed pull. `image` is the full name, and `notFound` means that the registry responded. */
  readonly pullFailure: (image: string, detail: string, notFound: boolean) => CriError;
  /**
   * Builds the error for a program that can't start, and the container's exit status. `end` is absent if the runtime
   * detects the problem when it creates the container.
   */
  readonly startFailure: (reason: string) => {
    readonly text: string;
    readonly end?: { readonly exitCode: number; readonly reason: string };
  };
  /** The reason shown for containers terminated by a reboot. If absent, the runtime wipes all pods on reboot. */
  readonly rebootReason?: string;
}

const shortName = (image: string): string => image.replace(/^docker\.io\/(library\/)?/, '');
const tagOf = (image: string): string => image.slice(image.lastIndexOf(':') + 1);
const repositoryOf = (image: string): string => image.slice(0, image.lastIndexOf(':'));
/** Registries don't reveal whether an image is missing or the client is unauthorized. */
const isDenied = (detail: string): boolean => detail.startsWith('pull access denied');
const dockerName = ({ podName, podNamespace, podUid }: SandboxConfig, name: string, attempt: number): string =>
  `k8s_${name}_${podName}_${podNamespace}_${podUid}_${attempt}`;
const runc = (reason: string): string =>
  `OCI runtime create failed: runc create failed: unable to start container process: ${reason}: unknown`;

const containerd: Flavour = {
  runtimeName: 'containerd',
  version: '1.7.27',
  imageStore: '/var/lib/containerd',
  processes: { daemons: ['containerd'], parent: 'containerd-shim-runc-v2', isPerPod: true, hasPause: true },
  containerName: () => '',
  imageId: (repository, digest) => `${repository}@${digest}`,
  pullFailure: (image, detail, notFound) => {
    const error = `failed to pull and unpack image "${image}": failed to resolve reference "${image}": ${detail}`;
    return notFound ? { error, code: 'NotFound' } : { error };
  },
  startFailure: (reason) => ({
    text: `failed to create containerd task: failed to create shim task: ${runc(reason)}`,
    end: { exitCode: 128, reason: 'StartError' },
  }),
  rebootReason: 'Unknown',
};

/** Source: cri-o v1.32, crun v1.20, in behavior. */
const crio: Flavour = {
  runtimeName: 'cri-o',
  version: '1.32.4',
  imageStore: '/var/lib/containers/storage',
  processes: { daemons: ['crio'], parent: 'conmon', isPerPod: false, hasPause: false },
  containerName: dockerName,
  imageId: (repository, digest) => `${repository}@${digest}`,
  pullFailure: (image, detail, notFound) => ({
    error: notFound
      ? `initializing source docker://${image}: reading manifest ${tagOf(image)} in ${repositoryOf(image)}: manifest unknown`
      : isDenied(detail)
        ? `initializing source docker://${image}: reading manifest ${tagOf(image)} in ${repositoryOf(image)}: requested access to the resource is denied`
        : `initializing source docker://${image}: pinging container registry ${image.split('/')[0]}: ${detail.replace(/^failed to do request: Head "(https:\/\/[^/]+\/v2\/)[^"]*"/, 'Get "$1"')}`,
  }),
  startFailure: (reason) => ({
    text: reason.includes('OOM-killed')
      ? `container create failed: ${reason}`
      : `container create failed: executable file \`${/"([^"]*)"/.exec(reason)?.[1] ?? ''}\` not found${reason.includes('$PATH') ? ' in $PATH' : ''}: No such file or directory`,
  }),
};

/** Docker Engine behind cri-dockerd. Source: moby v28, cri-dockerd v0.3, in behavior. */
const docker: Flavour = {
  runtimeName: 'docker',
  version: '28.0.4',
  imageStore: '/var/lib/docker/overlay2',
  processes: {
    daemons: ['dockerd', 'containerd', 'cri-dockerd'],
    parent: 'containerd-shim-runc-v2',
    isPerPod: false,
    hasPause: true,
  },
  containerName: dockerName,
  imageId: (repository, digest) => `docker-pullable://${shortName(repository)}@${digest}`,
  pullFailure: (image, detail, notFound) => ({
    error: `Error response from daemon: ${isDenied(detail) ? `pull access denied for ${shortName(repositoryOf(image))}, repository does not exist or may require 'docker login': denied: requested access to the resource is denied` : notFound ? `manifest for ${shortName(image)} not found: manifest unknown: manifest unknown` : detail.replace(/^failed to do request: Head "(https:\/\/[^/]+\/v2\/)[^"]*"/, 'Get "$1"')}`,
  }),
  startFailure: (reason) => ({
    text: `Error response from daemon: failed to create task for container: failed to create shim task: ${runc(reason)}`,
    end: { exitCode: 127, reason: 'ContainerCannotRun' },
  }),
  rebootReason: 'Error',
};

/**
 * Differs: one implementation with containerd's timings simulates containerd, CRI-O and Docker Engine. They differ only
 * in the properties listed in this file, and their image stores differ only in naming.
 */
export const flavours: Readonly<Record<RuntimeName, Flavour>> = { containerd, 'cri-o': crio, docker };
