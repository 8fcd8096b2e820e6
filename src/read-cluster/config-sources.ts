// The parts of a pod's spec that refer to ConfigMaps and Secrets, typed so that both kinds are read alike.
import type { VolumeMount } from 'kubernetes-types/core/v1.d.ts';

export interface ConfigReference {
  readonly name?: string;
  readonly secretName?: string;
  readonly key?: string;
  readonly optional?: boolean;
  readonly items?: readonly { readonly key: string; readonly path: string }[];
}

/** An object with a field such as `configMap`, `secretRef` or `secretKeyRef`. */
export type ConfigSource = Readonly<Partial<Record<string, ConfigReference>>>;

export interface ConfiguredContainer {
  readonly name: string;
  readonly env?: readonly { readonly name: string; readonly valueFrom?: ConfigSource }[];
  readonly envFrom?: readonly (ConfigSource & { readonly prefix?: string })[];
  readonly volumeMounts?: readonly VolumeMount[];
}

export type PodVolume = ConfigSource & {
  readonly name: string;
  readonly projected?: { readonly sources?: readonly ConfigSource[] };
  readonly persistentVolumeClaim?: { readonly claimName: string };
};
