import type { Actor, Process } from '../../engine/index.ts';

/** The files of the machine; paths begin with a slash. */
export interface MachineDirectory {
  read(path: string): string | undefined;
  /** Creates parent directories as needed. */
  write(path: string, text: string): void;
  remove(path: string): void;
  /** Deletes a directory's contents recursively, but keeps the directory. */
  empty(path: string): void;
  /** Returns the names in a directory, or an empty list if it doesn't exist. */
  list(path: string): readonly string[];
}

/** The machine on which kubeadm runs, as root. */
export interface KubeadmContext {
  /** The process itself. Its `release` is that of the installed package. */
  readonly self: Actor;
  /** The address of the machine. */
  readonly address: string;
  readonly files: MachineDirectory;
  /** Resolves a path against the working directory. */
  readonly absolutePath: (path: string) => string;
  /**
   * Returns the configuration for a joining node's kubelet. Differs: `kubeadm join` reads the ConfigMap
   * `kubelet-config` without sending a request.
   */
  readonly kubeletConfiguration: () => string | undefined;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Reads the next line of input. Returns undefined if there is no interactive user. */
  readonly line: () => Process<string | undefined>;
  /**
   * Connects to the API server behind an endpoint, such as `172.18.0.2:6443` or a load balancer. Call the returned
   * function for every request.
   */
  readonly connect: (endpoint: string) => () => Actor;
  /** Whether a machine, or the load balancer, has that name or address. */
  readonly knows: (host: string) => boolean;
  /** Returns the etcd processes on the control plane machines, which have the certificates for etcd. */
  readonly etcd: () => readonly Actor[];
  /** Returns the machines that have been set up as control plane nodes. */
  readonly controlPlanes: () => readonly string[];
  /** Why this machine can't be a control plane node, or undefined if it can. */
  readonly unfit: string | undefined;
  /** Registers this machine as a control plane node. The first one passes `endpoint`, the cluster's address. */
  readonly control: (endpoint?: string) => void;
  readonly runtime: () => Actor;
  /** The kubelet's systemd unit. */
  readonly kubelet: { readonly start: () => void; readonly stop: () => void };
  /** The manifest for CoreDNS and its related objects. */
  readonly dnsManifest: string;
  /** Removes etcd's data and everything that was installed from the machine. */
  readonly forget: () => void;
}

/** A fatal kubeadm error. Its message is printed as it is or after `error execution phase …`. */
export class KubeadmError extends Error {
  override name = 'KubeadmError';
}

export const PKI = '/etc/kubernetes/pki';
export const MANIFESTS = '/etc/kubernetes/manifests';
export const KUBELET_DIRECTORY = '/var/lib/kubelet';
export const SECURE_PORT = 6443;
/** The group of users that authenticate with a kubeadm bootstrap token. */
export const JOINING = 'system:bootstrappers:kubeadm:default-node-token';
