import { memoized } from '../../../protocol/collections.ts';
import { copiesOf, type ObjectRecord, type Tables } from '../../../protocol/index.ts';
import { isCordoned } from '../../../read-cluster/nodes.ts';
import { conditionOf, nameIn } from '../../../read-cluster/objects.ts';

export type FactName =
  | 'place'
  | 'phase'
  | 'ready'
  | 'restarts'
  | 'status'
  | 'cordoned'
  | 'taints'
  | 'power'
  | 'state'
  | 'replicas'
  | 'spec'
  | 'pods';
export type Facts = Readonly<Partial<Record<FactName, string>>>;

/** An object or process that differs between two worlds. `facts` has the differing values on each side. */
export interface Difference {
  /** Its `data-target` on the stage, such as `object pods/default/web` or `actor node-1/kubelet`. */
  readonly target: string;
  readonly only?: 'here' | 'there';
  readonly facts: readonly { readonly name: FactName; readonly here: string; readonly there: string }[];
}

/** Resources that are ignored, because they change constantly or only repeat other differences. */
const QUIET = new Set([
  'leases',
  'events',
  'endpoints',
  'endpointslices',
  'replicasets',
  'controllerrevisions',
  'configmaps',
  'serviceaccounts',
  'secrets',
]);
const ORDER = ['nodes', 'deployments', 'statefulsets', 'daemonsets', 'jobs', 'services', 'pods'];

/** The visible facts of an object. Resource versions, UIDs and timestamps are left out, since they always differ. */
const factsOf = memoized((record: ObjectRecord): Facts => {
  const { spec } = record.object;
  if (record.resource === 'pods') {
    return {
      place: spec?.nodeName ?? '–',
      phase: record.pod?.status ?? '–',
      ready: conditionOf(record, 'Ready')?.status ?? 'False',
      restarts: String(record.pod?.restarts ?? 0),
    };
  }
  if (record.resource === 'nodes') {
    const taints = (spec?.taints ?? []).map(
      ({ key, effect }: { key: string; effect: string }) => `${nameIn(key)}:${effect}`,
    );
    return {
      status: record.node?.status.split(',')[0] ?? '–',
      cordoned: String(isCordoned(record)),
      taints: [...taints].sort().join(', ') || '–',
    };
  }
  const copies = copiesOf(record);
  return {
    ...(copies ? { replicas: `${copies.have}/${copies.want}` } : {}),
    spec: JSON.stringify(spec ?? null).slice(0, 400),
  };
});

/** The visible differences between two worlds: machines first, then objects by importance. */
export function differencesOf(here: Tables, there: Tables): readonly Difference[] {
  return [...machineDifferences(here, there), ...objectDifferences(here, there)];
}

function machineDifferences(here: Tables, there: Tables): Difference[] {
  const found: Difference[] = [];
  const word = (powered: boolean): string => (powered ? 'on' : 'off');
  for (const [name, machine] of here.machines) {
    const other = there.machines.get(name);
    if (other && other.powered !== machine.powered)
      found.push({
        target: `object nodes/${name}`,
        facts: [{ name: 'power', here: word(machine.powered), there: word(other.powered) }],
      });
  }
  for (const [id, actor] of here.actors) {
    const other = there.actors.get(id);
    if (
      other &&
      other.state !== actor.state &&
      here.machines.get(actor.machine)?.powered &&
      there.machines.get(actor.machine)?.powered
    )
      found.push({ target: `actor ${id}`, facts: [{ name: 'state', here: actor.state, there: other.state }] });
  }
  return found;
}

function objectDifferences(here: Tables, there: Tables): Difference[] {
  const found: Difference[] = [];
  for (const [key, record] of here.objects) {
    if (QUIET.has(record.resource)) continue;
    const other = there.objects.get(key);
    const facts = other ? unequal(factsOf(record), factsOf(other)) : [];
    if (!other || facts.length > 0)
      found.push({ target: `object ${key}`, facts, ...(other ? {} : { only: 'here' as const }) });
  }
  for (const [key, record] of there.objects)
    if (!QUIET.has(record.resource) && !here.objects.has(key))
      found.push({ target: `object ${key}`, facts: [], only: 'there' });
  return found.sort((a, b) => rank(a) - rank(b) || (a.target < b.target ? -1 : 1));
}

const rank = ({ target }: Difference): number => {
  const at = ORDER.indexOf(target.slice('object '.length, target.indexOf('/')));
  return at < 0 ? ORDER.length - 1.5 : at;
};

export const unequal = (here: Facts, there: Facts): Difference['facts'] =>
  (Object.keys({ ...here, ...there }) as FactName[])
    .filter((name) => here[name] !== there[name])
    .map((name) => ({ name, here: here[name] ?? '–', there: there[name] ?? '–' }));
