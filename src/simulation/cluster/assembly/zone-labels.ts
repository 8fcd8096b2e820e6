import type { Topology } from '../../../protocol/scenarios/topology.ts';
import { isValidLabelValue } from '../../apimachinery/validation.ts';
import type { Engine } from '../../engine/index.ts';

const LONGEST = 56;

/** The zones of a cluster, the control plane's first. */
export const zonesOf = ({ controlPlane, nodes }: Topology): readonly string[] => [
  ...new Set([controlPlane.zone, ...nodes.map(({ zone }) => zone)]),
];

/**
 * Converts a zone's display name, which can be any text, to a valid label value. For example, `서울` becomes `seoul` and
 * `Rack 1` becomes `Rack-1`.
 */
export const zoneLabel = (topology: Topology, zone: string): string => labelAmong(zonesOf(topology), zone, 'zone');

export const regionLabel = ({ region }: Topology): string => labelAmong([region], region, 'region');

/** If two names would get the same label, the later one gets a numeric suffix. */
function labelAmong(names: readonly string[], name: string, nameless: string): string {
  if (isLabel(name)) return name;
  const taken = new Set(names.filter(isLabel));
  for (const other of names) {
    if (isLabel(other)) continue;
    const short = inLatin(other) || nameless;
    let label = short;
    for (let count = 2; taken.has(label); count++) label = `${short}-${count}`;
    if (other === name) return label;
    taken.add(label);
  }
  return inLatin(name) || nameless;
}

const isLabel = (name: string): boolean => isValidLabelValue(name).length === 0;

function inLatin(name: string): string {
  const letters = [...name.normalize('NFC')].map((rune) => romanized(rune) ?? bare(rune)).join('');
  return letters
    .replace(/[^A-Za-z0-9._]+/g, '-')
    .replace(/^[^A-Za-z0-9]+/, '')
    .slice(0, LONGEST)
    .replace(/[^A-Za-z0-9]+$/, '');
}

/** Removes accents. */
const bare = (rune: string): string => rune.normalize('NFD').replace(/\p{M}/gu, '');

const initials = 'g kk n d tt r m b pp s ss - j jj ch k t p h'.split(' ');
const medials = 'a ae ya yae eo e yeo ye o wa wae oe yo u wo we wi yu eu ui i'.split(' ');
const finals = '- k k k n n n t l k m l l l p l m p p t t ng t t k t p t'.split(' ');
const [FIRST_SYLLABLE, SYLLABLES] = [0xac00, 11_172];

/** Romanizes a Hangul syllable by the Revised Romanization of Korean, ignoring sound changes between syllables. */
function romanized(rune: string): string | undefined {
  const index = rune.codePointAt(0)! - FIRST_SYLLABLE;
  if (index < 0 || index >= SYLLABLES) return undefined;
  const [initial, medial, final] = [Math.floor(index / 588), Math.floor((index % 588) / 28), index % 28];
  return `${initials[initial]}${medials[medial]}${finals[final]}`.replaceAll('-', '');
}

/** minikube's nodes have no zone or region, unless a scenario puts them in several zones. */
export const hasNoZone = ({ minikube, nodes }: Topology, { leniency }: Engine): boolean =>
  minikube === true && !leniency.misreadsMinikube && nodes.every(({ zone }) => zone === nodes[0].zone);
