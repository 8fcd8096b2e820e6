// What is written on a traveler, and how large it is.
import type { Cargo, ObjectRecord } from '../../../protocol/index.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import type { Translate } from '../../i18n/index.ts';
import { bottomOf, type Size } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { placeOf } from '../layout/route.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { nameParts } from '../../../read-cluster/pod-names.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { Traveler } from '../../kit/steps/travelers.ts';

export interface Face extends Size {
  /** `outline` is a pod, and `record` any other object or a pod's status. */
  readonly shape: 'outline' | 'deletion' | 'record' | 'stopped';
  readonly title: string;
  readonly suffix: string;
  readonly note: string;
  readonly isSmall: boolean;
  /** The version of a pod's workload, which has its color. */
  readonly version: string | undefined;
}

type Words = Pick<Face, 'shape' | 'title' | 'suffix' | 'note' | 'version'>;
type Room = 'card' | 'line' | 'word';
type T = Translate<'mechanism'>;

const HEIGHT = { large: 38, small: 21 };
/** With less room above the API server, travelers have one line. */
const MIN_GAP = 12;
const MIN_LANE = 260;
const MAX_TITLE = 18;

const shortened = (text: string): string => (text.length > MAX_TITLE ? `${text.slice(0, MAX_TITLE - 1)}…` : text);

const recordOf = (title: string, note: string): Words => ({
  shape: 'record',
  title,
  suffix: '',
  note,
  version: undefined,
});

function podWords({ trip, count, phase, isMixed }: Traveler, cargo: Extract<Cargo, { pod: unknown }>, t: T): Words {
  const name = phase === 'unnamed' ? `${cargo.pod.generateName}00000` : nameIn(trip.key);
  const record = { object: { metadata: { ...cargo.pod, name } } } as ObjectRecord;
  const { workload, suffix } = nameParts(record);
  const own = count > 1 ? `×${count}` : phase === 'unnamed' ? '' : suffix;
  const [who, shown] = isMixed ? [t('travel.pods', { count }), ''] : [workload, own];
  // A deletion is a request about a pod. Drawn as one, it would look like the pod moving.
  if (cargo.type === 'deletion') {
    const title = t(cargo.isEviction ? 'travel.evict' : 'travel.delete');
    return { ...recordOf(title, shortened(`${who} ${shown}`.trim())), shape: 'deletion' };
  }
  if (cargo.type === 'ready')
    return recordOf(t('travel.status'), t('travel.isReady', { name: shortened(suffix || workload) }));
  const unassigned = t(phase === 'unnamed' ? 'travel.newPod' : 'travel.noNode', { count });
  const note = cargo.type === 'new-pod' ? unassigned : count > 1 ? t('travel.assigned') : `→ ${cargo.node}`;
  return { shape: 'outline', title: who, suffix: shown, note, version: isMixed ? undefined : versionOf(record) };
}

function wordsOf(traveler: Traveler, t: T): Words {
  const { cargo, key } = traveler.trip;
  if ('pod' in cargo) return podWords(traveler, cargo, t);
  if (cargo.type === 'replicas') return recordOf(cargo.kind, t('travel.replicas', { count: cargo.replicas }));
  if (cargo.type === 'endpoints') return recordOf('EndpointSlice', t('travel.endpoints', { count: cargo.ready }));
  if (cargo.type === 'not-ready') return recordOf(nameIn(key), 'NotReady');
  return recordOf(cargo.kind, shortened(cargo.image ?? t(`travel.object.${cargo.verb}`, { name: nameIn(key) })));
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

/** How much a stage has room for: two lines, one line, or beside the name of one of several API servers only a word. */
export function roomIn({ compact, folded, cards, servers }: Layout): Room {
  const [card, { rect }] = [cards.get('kube-controller-manager'), servers[0]!];
  if (rect.width < MIN_LANE) return 'word';
  return compact || folded || !card || rect.y - bottomOf(card) < MIN_GAP ? 'line' : 'card';
}

function textsOf(traveler: Traveler, room: Room, t: T): Words {
  const words = wordsOf(traveler, t);
  const { title, suffix } = words;
  if (traveler.phase === 'stopped')
    return { ...words, shape: 'stopped', title: '', suffix: '', note: failureOf(traveler, t) };
  if (traveler.phase === 'failing') return { ...words, title: shortened(title), note: failureOf(traveler, t) };
  if (room === 'word') return { ...words, title: shortened(suffix || title), suffix: '', note: '' };
  // In a small scheduler's queue, the note would cover the card's name.
  const isBrief = !traveler.isLead || traveler.isCopy || (room === 'line' && traveler.isLeaving);
  return { ...words, title: shortened(title), ...(isBrief && { note: '' }) };
}

export function faceOf(traveler: Traveler, room: Room, t: T): Face {
  const words = textsOf(traveler, room, t);
  const { shape, title, suffix, note } = words;
  const isSmall = room !== 'card' || !traveler.isLead || traveler.isCopy === true;
  const icon = shape === 'record' || shape === 'stopped' ? 0 : isSmall ? 15 : 18;
  const first =
    icon + textWidth(title, { size: isSmall ? 12 : 14 }) + (suffix ? textWidth(suffix, { mono: true }) + 4 : 0);
  const second = textWidth(note, { bold: false });
  const width = isSmall ? first + second + (title && note ? 6 : 0) + 14 : Math.max(first, second, 76) + 20;
  return { ...words, isSmall, width: Math.ceil(width), height: HEIGHT[isSmall ? 'small' : 'large'] };
}
