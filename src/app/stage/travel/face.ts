// What is written on a traveler, and how large it is.
import type { Cargo, ObjectRecord } from '../../../protocol/index.ts';
import type { Translate } from '../../i18n/index.ts';
import { nameOf } from '../account/names.ts';
import { bottomOf, type Size } from '../layout/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { textWidth } from '../layout/names.ts';
import { placeOf } from '../layout/route.ts';
import { nameParts } from '../pod-view.ts';
import { versionOf } from '../workload-colors.ts';
import type { Traveler } from './travelers.ts';

export interface Face extends Size {
  /** `outline` is a pod that is only a record, `solid` one that runs, and `record` any other object. */
  readonly shape: 'outline' | 'solid' | 'deletion' | 'record' | 'stopped';
  readonly title: string;
  readonly suffix: string;
  readonly note: string;
  readonly isSmall: boolean;
  /** The version of a pod's workload, which has its color. */
  readonly version: string | undefined;
}

type Words = Pick<Face, 'shape' | 'title' | 'suffix' | 'note' | 'version'>;
type T = Translate<'mechanism'>;

const HEIGHT = { large: 38, small: 21 };
/** With less room above the API server, travelers have one line. */
const MIN_GAP = 12;
const MAX_TITLE = 18;

const shortened = (text: string): string => (text.length > MAX_TITLE ? `${text.slice(0, MAX_TITLE - 1)}…` : text);

function podWords({ trip, count, phase }: Traveler, cargo: Extract<Cargo, { pod: unknown }>, t: T): Words {
  const name = phase === 'unnamed' ? `${cargo.pod.generateName}00000` : nameOf(trip.key);
  const record = { object: { metadata: { ...cargo.pod, name } } } as ObjectRecord;
  const { workload, suffix } = nameParts(record);
  const shown = count > 1 ? `×${count}` : phase === 'unnamed' ? '' : suffix;
  // A deletion is a request about a pod. Drawn as one, it would look like the pod moving.
  if (cargo.type === 'deletion') {
    const [title, note] = [t(cargo.isEviction ? 'travel.evict' : 'travel.delete'), `${workload} ${shown}`.trim()];
    return { shape: 'deletion', title, suffix: '', note: shortened(note), version: undefined };
  }
  const words = { title: workload, suffix: shown, version: versionOf(record) };
  if (cargo.type === 'ready') return { ...words, shape: 'solid', note: 'Ready' };
  const unassigned = t(phase === 'unnamed' ? 'travel.newPod' : 'travel.noNode', { count });
  const note = cargo.type === 'new-pod' ? unassigned : count > 1 ? t('travel.assigned') : `→ ${cargo.node}`;
  return { ...words, shape: 'outline', note };
}

function wordsOf(traveler: Traveler, t: T): Words {
  const { cargo, key } = traveler.trip;
  const record = (title: string, note: string): Words => ({
    shape: 'record',
    title,
    suffix: '',
    note,
    version: undefined,
  });
  if ('pod' in cargo) return podWords(traveler, cargo, t);
  if (cargo.type === 'replicas') return record(cargo.kind, t('travel.replicas', { count: cargo.replicas }));
  if (cargo.type === 'endpoints') return record('EndpointSlice', t('travel.endpoints', { count: cargo.ready }));
  if (cargo.type === 'not-ready') return record(nameOf(key), 'NotReady');
  return record(cargo.kind, shortened(cargo.image ?? t(`travel.object.${cargo.verb}`, { name: nameOf(key) })));
}

/** Why a trip has failed, in a few words. */
function failureOf({ trip: { failure, cargo }, phase }: Traveler, t: T): string {
  const { machine, component } = placeOf(failure!.actor);
  const who = t(`travel.who.${component as 'etcd'}`, { node: machine, defaultValue: component });
  if (failure!.reason === 'refused') return t('travel.refused');
  if (phase === 'failing') return t('travel.unreachable', { who });
  if (/scheduler|controller/.test(component)) return t(`travel.unwatched.${component as 'kube-scheduler'}`);
  const what = component !== 'kubelet' ? 'request' : cargo.type === 'deletion' ? 'deletion' : 'pod';
  return t(`travel.stopped.${what}`, { who });
}

/** Whether the stage has room for travelers with two lines. */
export function hasRoom({ compact, folded, cards, servers }: Layout): boolean {
  const card = cards.get('kube-controller-manager');
  return !compact && !folded && card !== undefined && servers[0]!.rect.y - bottomOf(card) >= MIN_GAP;
}

export function faceOf(traveler: Traveler, isRoomy: boolean, t: T): Face {
  const { phase, isCopy } = traveler;
  const isLead = traveler.isLead && !isCopy;
  const words = wordsOf(traveler, t);
  const isSmall = !isRoomy || !isLead;
  const title = phase === 'stopped' ? '' : shortened(words.title);
  const suffix = phase === 'stopped' ? '' : words.suffix;
  const note = phase === 'failing' || phase === 'stopped' ? failureOf(traveler, t) : isLead ? words.note : '';
  const first = textWidth(title, { size: isSmall ? 12 : 14 }) + (suffix ? textWidth(suffix, { mono: true }) + 4 : 0);
  const second = note ? textWidth(note, { bold: false }) : 0;
  const icon = words.shape === 'record' || phase === 'stopped' ? 0 : isSmall ? 15 : 18;
  const width = isSmall
    ? icon + first + second + (title && note ? 6 : 0) + 16
    : Math.max(icon + first, second, 76) + 20;
  const shape = phase === 'stopped' ? 'stopped' : words.shape;
  return {
    ...words,
    shape,
    title,
    suffix,
    note,
    isSmall,
    width: Math.ceil(width),
    height: HEIGHT[isSmall ? 'small' : 'large'],
  };
}
