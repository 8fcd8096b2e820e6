import type { Change, MachineRecord, ObjectRecord } from '../../../protocol/index.ts';
import { endpointsIn, serviceOfSlice } from '../../../read-cluster/endpoints.ts';
import { nodeAddress } from '../../../read-cluster/nodes.ts';
import { isRunning } from '../../../read-cluster/pods.ts';
import type { World } from '../../state/index.ts';

const RESOURCES = ['pods', 'services', 'endpointslices', 'networkpolicies', 'nodes'];

/** The part of the cluster that explains a request, as it was when the request was sent. */
export class Past {
  private readonly records = new Map<string, ObjectRecord | null>();
  private readonly machines = new Map<string, MachineRecord | null>();
  private readonly world: World;

  /** The world shows `viewUs`. The changes since `atUs` are undone. */
  constructor(world: World, atUs: number, viewUs: number) {
    this.world = world;
    for (const { table, key, before } of world.between(atUs, viewUs) as readonly Change[]) {
      if (table === 'machines' && !this.machines.has(key)) this.machines.set(key, before as MachineRecord | null);
      if (table === 'objects' && !this.records.has(key)) this.records.set(key, before as ObjectRecord | null);
    }
    for (const key of RESOURCES.flatMap((resource) => world.byResource.keys(resource)))
      if (!this.records.has(key)) this.records.set(key, world.object(key)!);
  }

  /** A pod can send a request before the API has its latest state, so this falls back to the present. */
  object(key: string): ObjectRecord | undefined {
    return this.records.get(key) ?? this.world.object(key);
  }

  all(resource: string): ObjectRecord[] {
    return [...this.records.values()].filter((record): record is ObjectRecord => record?.resource === resource);
  }

  machine(name: string): MachineRecord | undefined {
    return this.machines.get(name) ?? this.world.get('machines', name);
  }

  nodeAt(ip: string): string | undefined {
    return this.all('nodes').find((node) => nodeAddress(node) === ip)?.object.metadata.name;
  }

  /** A pod on the host network shares its node's address, so it has to declare the port. */
  podAt(ip: string, port?: number): ObjectRecord | undefined {
    const listens = ({ ports = [] }: { ports?: readonly { containerPort: number }[] }): boolean =>
      ports.some(({ containerPort }) => containerPort === port);
    const pods = this.all('pods').filter(
      ({ object: { spec, status } }) => status?.podIP === ip && (!spec?.hostNetwork || spec.containers.some(listens)),
    );
    return pods.find(isRunning) ?? pods[0];
  }

  /** The addresses that may get requests for `namespace/name`. Undefined if its EndpointSlices aren't known. */
  endpoints(service: string): readonly string[] | undefined {
    const slices = this.all('endpointslices').filter((slice) => serviceOfSlice(slice) === service);
    if (slices.length === 0) return undefined;
    return slices
      .flatMap(endpointsIn)
      .filter(({ conditions }) => conditions?.ready !== false || conditions.serving)
      .map(({ addresses }) => addresses[0]!);
  }
}
