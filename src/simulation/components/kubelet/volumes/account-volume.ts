import type { Container, ServiceAccountTokenProjection, Volume } from 'kubernetes-types/core/v1.d.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { type KubeletContext, type PodObject, KubeletComponent } from '../context.ts';
import type { VolumeFiles } from './machine-directories.ts';

const ACCOUNTS = 'kubelet/accounts';
/** The name prefix of the token volume that the API server adds to every pod. */
const VOLUME_PREFIX = 'kube-api-access-';
const SECOND_US = 1_000_000;

interface Account {
  readonly files: VolumeFiles;
  /** When 80% of the token's lifetime has passed. */
  renewUs: number;
}

/**
 * Manages the service account token volumes that pods use to authenticate to the API server. Source: kubernetes v1.32
 * pkg/kubelet/token/token_manager.go and pkg/volume/projected. Differs: the token in `kube-api-access-…` is requested
 * when a program that may read files starts, or when you look inside the container, not when the pod starts. This
 * avoids issuing tokens that are never read.
 */
export class AccountVolumes extends KubeletComponent {
  /** Keyed by pod and stored on disk, so that containers and a restarted kubelet see the same files. */
  private readonly accounts: Map<string, Account>;

  constructor(context: KubeletContext) {
    super(context);
    const { disk } = context.self.machine;
    this.accounts = (disk.get(ACCOUNTS) as Map<string, Account> | undefined) ?? new Map<string, Account>();
    disk.set(ACCOUNTS, this.accounts);
  }

  /** Returns the files of a pod's volume. All its containers share the map, which is filled later. */
  files(uid: string): VolumeFiles {
    let account = this.accounts.get(uid);
    if (account === undefined) this.accounts.set(uid, (account = { files: new Map(), renewUs: 0 }));
    return account.files;
  }

  forget(uid: string): void {
    this.accounts.delete(uid);
  }

  /** Ensures that the volume's files exist and the token isn't about to expire. `make` regenerates the volume. */
  *fill(pod: PodObject, make: (volume: Volume) => Process<VolumeFiles | { readonly problem: string }>): Process<void> {
    const account = this.accounts.get(pod.metadata.uid!);
    const volume = pod.spec!.volumes?.find(isAccountVolume);
    if (account === undefined || volume === undefined || this.context.nowUs < account.renewUs) return;
    const made = yield* make(volume);
    if (!(made instanceof Map)) return;
    for (const [path, text] of made) account.files.set(path, text);
    const seconds = volume.projected!.sources!.find(tokenOf)!.serviceAccountToken!.expirationSeconds ?? 3_600;
    account.renewUs = this.context.nowUs + Math.floor((seconds * SECOND_US * 4) / 5);
  }

  /** Requests a token bound to the pod. Returns the token or an error. */
  *token(
    pod: PodObject,
    { audience, expirationSeconds = 3_600 }: ServiceAccountTokenProjection,
  ): Process<string | { readonly problem: string }> {
    const { namespace, name, uid } = pod.metadata;
    const spec = {
      audiences: audience ? [audience] : null,
      expirationSeconds,
      boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid },
    };
    const reply = yield* this.context.client
      .resource(resources.serviceAccounts)
      .createAt(namespace!, pod.spec!.serviceAccountName || 'default', 'token', {
        apiVersion: 'authentication.k8s.io/v1',
        kind: 'TokenRequest',
        metadata: {},
        spec,
      });
    return isFailure(reply)
      ? { problem: `failed to fetch token: ${reply.message}` }
      : ((reply as KubeObject).status.token as string);
  }
}

const tokenOf = (source: { readonly serviceAccountToken?: unknown }): boolean =>
  source.serviceAccountToken !== undefined;

/** Returns whether this is the token volume that the API server adds to every pod. */
export const isAccountVolume = ({ name, projected }: Volume): boolean =>
  name.startsWith(VOLUME_PREFIX) && projected?.sources?.some(tokenOf) === true;

/** Returns whether a container's hooks or probes read the token, in which case it's needed before they run. */
export function commandsReadToken({ lifecycle, livenessProbe, readinessProbe, startupProbe }: Container): boolean {
  const commands = [lifecycle?.postStart, lifecycle?.preStop, livenessProbe, readinessProbe, startupProbe];
  return commands.some((one) => one?.exec?.command?.some((word) => word.includes('/secrets/kubernetes.io/')) === true);
}
