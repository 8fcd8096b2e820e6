import { useStore } from 'zustand';
import { LATEST_VERSION } from '../../../protocol/index.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { useKubernetesVersion } from '../../state/hooks/use-kubernetes-version.ts';

/** The room that a tag takes with its gap, in pixels. */
export const VERSION_TAG_WIDTH = 38;

export interface ShownVersion {
  /** Such as `v1.37.2`. */
  readonly name: string;
  /** Whether it's another minor version than the cluster started with. */
  readonly isUpgraded: boolean;
}

/** Versions are shown where they matter: in a kubeadm cluster that can be upgraded, or whose versions differ. */
export function useShownVersion(name: string | undefined): ShownVersion | undefined {
  const { exact, initial } = useKubernetesVersion();
  const isBare = useStore(useAppStore().topology, (cluster) => cluster?.bare === true);
  const matters = initial !== `v${LATEST_VERSION}` || (exact !== undefined && name !== exact);
  return isBare && name && matters ? { name, isUpgraded: !name.startsWith(`${initial}.`) } : undefined;
}

/** The shown version of a running Kubernetes component. */
export const useActorVersion = (actor: string): ShownVersion | undefined =>
  useShownVersion(
    useStore(useAppStore().world.cell('actors', actor), (record) =>
      record?.state === 'running' && record.component !== 'etcd' ? record.version : undefined,
    ),
  );

/** A component's minor version, such as `1.37`, which turns green with its upgrade. */
export function VersionTag({ of, version }: { readonly of: string; readonly version: ShownVersion }) {
  const { name, isUpgraded } = version;
  const label = `${of} ${name}`;
  return (
    <span
      className={classNames('tag version-tag', isUpgraded && 'tone--ok')}
      role="img"
      aria-label={label}
      title={label}
    >
      {name.replace(/^v|\.\d+$/g, '')}
    </span>
  );
}
