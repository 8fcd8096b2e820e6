/** The capabilities of one CSI driver. */
export interface Driver {
  readonly name: string;
  /** The name of the driver's StorageClass. */
  readonly className: string;
  readonly isDefaultClass: boolean;
  readonly bindingMode: 'Immediate' | 'WaitForFirstConsumer';
  readonly attachRequired: boolean;
  /** The node label that limits where a volume is reachable. Undefined if it's reachable from everywhere. */
  readonly topologyKey: string | undefined;
  readonly accessModes: readonly string[];
  readonly fsType: string | undefined;
  readonly maxVolumeBytes: number;
  /** The total capacity of each zone or node. */
  readonly poolBytes: number;
  readonly maxVolumesPerNode: number | undefined;
  readonly handlePrefix: string;
  /** The minimum and maximum duration of each operation, in µs. */
  readonly createUs: readonly [number, number];
  readonly deleteUs: readonly [number, number];
  readonly attachUs: readonly [number, number];
  readonly detachUs: readonly [number, number];
}

const GI = 1_073_741_824;
const TI = 1024 * GI;

/** Cloud block storage. A disk is in one zone and is attached to one machine at a time. */
export const diskDriver: Driver = {
  name: 'disk.csi.kubeglass.dev',
  className: 'standard',
  isDefaultClass: true,
  bindingMode: 'WaitForFirstConsumer',
  attachRequired: true,
  topologyKey: 'topology.kubernetes.io/zone',
  accessModes: ['ReadWriteOnce', 'ReadWriteOncePod'],
  fsType: 'ext4',
  maxVolumeBytes: 16 * TI,
  poolBytes: 1024 * TI,
  maxVolumesPerNode: 25,
  handlePrefix: 'vol',
  createUs: [1_200_000, 2_400_000],
  deleteUs: [600_000, 1_200_000],
  attachUs: [1_000_000, 2_200_000],
  detachUs: [800_000, 1_800_000],
};

/** A directory on a node's own disk. It's fast, but available only on that node. */
export const localDriver: Driver = {
  name: 'local.csi.kubeglass.dev',
  className: 'local',
  isDefaultClass: false,
  bindingMode: 'WaitForFirstConsumer',
  attachRequired: false,
  topologyKey: 'kubernetes.io/hostname',
  accessModes: ['ReadWriteOnce', 'ReadWriteOncePod'],
  fsType: 'xfs',
  maxVolumeBytes: 100 * GI,
  poolBytes: 100 * GI,
  maxVolumesPerNode: undefined,
  handlePrefix: 'local',
  createUs: [150_000, 300_000],
  deleteUs: [150_000, 300_000],
  attachUs: [0, 0],
  detachUs: [0, 0],
};

/** A file server, which any number of nodes can mount at once from any zone. */
export const nfsDriver: Driver = {
  name: 'nfs.csi.kubeglass.dev',
  className: 'shared',
  isDefaultClass: false,
  bindingMode: 'Immediate',
  attachRequired: false,
  topologyKey: undefined,
  accessModes: ['ReadWriteOnce', 'ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOncePod'],
  fsType: undefined,
  maxVolumeBytes: 10 * TI,
  poolBytes: 10 * TI,
  maxVolumesPerNode: undefined,
  handlePrefix: 'share',
  createUs: [300_000, 600_000],
  deleteUs: [300_000, 600_000],
  attachUs: [0, 0],
  detachUs: [0, 0],
};

export const drivers: readonly Driver[] = [diskDriver, localDriver, nfsDriver];

export const driverOf = (name: string | undefined): Driver | undefined =>
  drivers.find((driver) => driver.name === name);

export const MINIKUBE_PROVISIONER = 'k8s.io/minikube-hostpath';

/**
 * The provisioners of minikube, Docker Desktop and kind, and the drivers that behave like them on one node.
 * Differs: in the `minikube` preset, provisioned volumes are CSI volumes instead of host paths.
 */
export const laptopDrivers: ReadonlyMap<string | undefined, Driver> = new Map([
  [MINIKUBE_PROVISIONER, nfsDriver],
  ['docker.io/hostpath', nfsDriver],
  ['rancher.io/local-path', localDriver],
]);
